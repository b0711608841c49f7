# SPDX-License-Identifier: GPL-2.0-or-later
"""The users of the database. One commits numbered rows through the address, and others ask each node whether it
is a primary. With `neighbour`, these commit there, too.
They speak PostgreSQL's protocol themselves, because a psql for each row would take a whole core."""
from __future__ import annotations

import contextlib
import ctypes
import itertools
import socket
import struct
import threading
import time
from dataclasses import dataclass
from typing import Callable, Optional

from cluster import wait

ADDRESS = "10.77.0.50"
POSTGRES_PORT = 5432
LATE_SECONDS = 10
CLONE_NEWNET = 0x40000000


class Session:
    """A connection that needs no password. Every failure is an OSError."""

    def __init__(self, address: str, timeout: Optional[float]) -> None:
        local = address.startswith("/")
        self.socket = socket.socket(socket.AF_UNIX if local else socket.AF_INET)
        self.input = self.socket.makefile("rb")
        self.socket.settimeout(timeout)
        try:
            self.socket.connect(address if local else (address, POSTGRES_PORT))
            self.exchange(b"", struct.pack("!I", 3 << 16) + b"user\0postgres\0\0")
        except OSError:
            self.close()
            raise

    def close(self) -> None:
        self.input.close()
        self.socket.close()

    def read(self, size: int) -> bytes:
        data = self.input.read(size)
        if len(data) < size:
            raise ConnectionError("the server has closed the connection")
        return data

    def exchange(self, kind: bytes, body: bytes) -> list[str]:
        self.socket.sendall(kind + struct.pack("!I", len(body) + 4) + body)
        rows: list[str] = []
        while True:
            kind, size = struct.unpack("!cI", self.read(5))
            body = self.read(size - 4)
            if kind == b"E":
                raise ConnectionError(body.decode(errors="replace"))
            if kind == b"D":
                rows.append(body[6:].decode())
            if kind == b"Z":
                return rows

    def ask(self, sql: str) -> list[str]:
        """Returns the rows of a query that has one column."""
        return self.exchange(b"Q", sql.encode() + b"\0")


@dataclass
class Commit:
    at: float
    row: int
    node: int


@dataclass
class Reign:
    """A node was certainly a primary during this time."""
    node: int
    begin: float
    end: float
    gone: float = 0  # when its database closed the connection


class Users:
    def __init__(self, network: str, nodes: list[int], socket_of: Callable[[int], str], neighbour: bool) -> None:
        self.commits: list[Commit] = []
        self.neighbour = neighbour
        self.neighbour_commits: list[Commit] = []  # they can be lost, but do not show that the service is up
        self.rows = itertools.count(1)
        self.reigns: list[Reign] = []
        self.socket_of = socket_of
        self.ended = threading.Event()
        threading.Thread(target=self.commit, args=(network,), daemon=True).start()
        for node in nodes:
            threading.Thread(target=self.watch, args=(node,), daemon=True).start()

    def commit(self, network: str) -> None:
        with open(network, "rb") as namespace:
            if ctypes.CDLL(None, use_errno=True).setns(namespace.fileno(), CLONE_NEWNET) != 0:
                raise OSError(ctypes.get_errno(), "the client cannot enter the test network")
        while not self.ended.wait(0.2):
            with contextlib.suppress(OSError), contextlib.closing(Session(ADDRESS, 1)) as session:
                while not self.ended.wait(0.1):
                    row = next(self.rows)
                    name, = session.ask(f"insert into t values ({row}) returning current_setting('cluster_name')")
                    self.commits.append(Commit(time.monotonic(), row, int(name.removeprefix("node"))))

    def watch(self, node: int) -> None:
        """A primary becomes a standby only by a restart. So it stays one for as long as the connection lasts."""
        while not self.ended.wait(0.5):
            reign = None
            with contextlib.suppress(OSError), contextlib.closing(Session(self.socket_of(node), None)) as session:
                while not self.ended.wait(0.1 if reign and self.neighbour else 0.25):
                    asked = time.monotonic()
                    if session.ask("select pg_is_in_recovery()") != ["f"]:
                        continue
                    if reign is None:
                        reign = Reign(node, time.monotonic(), asked)
                        self.reigns.append(reign)
                    reign.end = asked
                    if self.neighbour:
                        row = next(self.rows)
                        session.ask(f"insert into t values ({row})")
                        self.neighbour_commits.append(Commit(time.monotonic(), row, node))
            if reign is not None:
                reign.gone = time.monotonic()

    def query(self, node: int, sql: str) -> Optional[list[str]]:
        with contextlib.suppress(OSError), contextlib.closing(Session(self.socket_of(node), LATE_SECONDS)) as session:
            return session.ask(sql)
        return None

    def serving(self, within: float = 1) -> int:
        """The node that takes the commits now, or 0."""
        return self.commits[-1].node if self.commits and time.monotonic() - self.commits[-1].at < within else 0

    def await_serving(self) -> int:
        """Like serving(). But while some node is a primary, a commit may only be late because the machine is busy."""
        wait(LATE_SECONDS, lambda: self.serving() or all(reign.gone for reign in self.reigns))
        return self.serving(within=2)

    def steady(self, seconds: float) -> bool:
        """Has the client not waited during these last seconds?"""
        now = time.monotonic()
        times = [c.at for c in self.commits if c.at > now - seconds]
        return all(b - a < 1 for a, b in zip([now - seconds] + times, times + [now]))

    def lost(self, node: int) -> list[Commit]:
        """The acknowledged commits that this primary does not have. Without a primary that is not known."""
        acknowledged = self.commits + self.neighbour_commits
        rows = self.query(node, "select n from t") if node else None
        kept = {int(row) for row in rows or []}
        return [c for c in acknowledged if rows is not None and c.row not in kept]
