# SPDX-License-Identifier: GPL-2.0-or-later
"""Makes the cluster of a story, as its administrator would: corosync, Pacemaker, PostgreSQL, and a quorum device."""
from __future__ import annotations

import hashlib
import re
import shutil
import subprocess
import tempfile
import time
import xml.etree.ElementTree as ET
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from client import ADDRESS, POSTGRES_PORT, Users
from cluster import (BUILD, CLIENTS, HERE, LAB, SECOND, START_SECONDS, TOP, Broken, Cluster, Machine, hosts_among,
                     id_of, wait)
from story import PROPERTIES

DATA = "/var/lib/postgresql/data"
BOOT_SECONDS = 30  # from the fencing of a node to the start of its corosync, if that starts at boot
CLOSED_PORT = 1  # where a broken replica looks for its primary
PG_CTL_STOPPED = 3  # an exit code of `pg_ctl status`
WITNESS_STATE = "/var/lib/qarb-witness"
ROUTER = "10.77.0.250"
HEURISTIC_COMMANDS = {
    "ping": f"/usr/bin/ping -q -c 2 -w 2 {ROUTER}",
    "slow-ping": f"/usr/bin/ping -q -c 6 -w 6 {ROUTER}",
    "primary": f'/bin/sh -c "ip -o address | grep -qw {ADDRESS}"',
}
UNITS = "/etc/systemd/system"
# Corosync computes for a second when it starts. At its real-time priority, a few nodes that start would stall all
# other nodes of this machine. So corosync.conf denies it that priority, and it gets it afterwards.
REALTIME = "[Service]\nExecStartPost=chrt --all-tasks --rr --pid 99 $MAINPID\n"
LATE_TIME = """[Unit]
Before=time-sync.target
Wants=time-sync.target
[Service]
Type=oneshot
ExecStart=sleep {seconds}
[Install]
WantedBy=multi-user.target
"""
POSTGRES_SETTINGS = ("shared_buffers = 4MB", "autovacuum = off", "wal_retrieve_retry_interval = 1s",
                     "log_min_messages = fatal")
UNTIL_ALL_HAVE_JOINED = {"startup-fencing": "false", "stop-all-resources": "true"}
# sbd gets no watchdog device. It ends its own machine with reboot(2), and the machine is a pid namespace.
SBD_SETTINGS = """
SBD_WATCHDOG_DEV=/dev/null
SBD_PACEMAKER=yes
SBD_STARTMODE=always
SBD_DELAY_START=no
SBD_TIMEOUT_ACTION=noflush,reboot
SBD_MOVE_TO_ROOT_CGROUP=no
SBD_SYNC_RESOURCE_STARTUP=yes
"""
SBD_DISK_WATCHDOG_SECONDS = 15
SBD_MSGWAIT_SECONDS = 2 * SBD_DISK_WATCHDOG_SECONDS
SBD_COVER_SECONDS = 35  # with a qnetd, msgwait must exceed the watchdog timeout by so much


def watchdog_seconds(c: Cluster) -> int:
    """Without a disk, it must be longer than the device's sync_timeout. That of corosync-qdevice is 30 s."""
    if c.story.sbd_disk:
        return SBD_DISK_WATCHDOG_SECONDS
    if not c.story.sbd:
        return 0
    return 35 if c.qnetd else 5


def fencing_delay(c: Cluster) -> int:
    if not c.story.sbd_disk:
        return c.story.slow_fencing
    return SBD_DISK_WATCHDOG_SECONDS + SBD_COVER_SECONDS if c.story.qnetd else SBD_MSGWAIT_SECONDS


def postgres_programs() -> Path:
    found = sorted(Path("/usr/lib/postgresql").glob("*/bin/initdb"), key=lambda p: float(p.parts[-3]))
    if not found or not Path("/usr/lib/ocf/resource.d/heartbeat/pgsqlms").exists():
        raise Broken("PostgreSQL or PAF is not installed: run tests/tools/deps/deps.sh database")
    return found[-1].parent


def empty_database(c: Cluster) -> bytes:
    """The archive of a database that was stopped cleanly. It is made only once."""
    recipe = hashlib.sha256((LAB / "lab-postgres").read_bytes()).hexdigest()[:12]
    archive = BUILD / f"outcomes-postgresql-{postgres_programs().parent.name}-{recipe}.tar"
    if not archive.exists():
        c.must(1, "lab-postgres", "create")
        with tempfile.NamedTemporaryFile(dir=BUILD, delete=False) as file:
            subprocess.run([*c.inside(1), "tar", "-C", DATA, "-c", "."], stdout=file, check=True)
        Path(file.name).replace(archive)
    return archive.read_bytes()


def put_database(c: Cluster, node: int, archive: bytes) -> tuple[int, str]:
    return c.run(node, "sh", "-ec", f"""rm -rf {DATA}; install -d -m 700 -o postgres {DATA}; tar -C {DATA} -x
        install -o postgres /dev/null {DATA}/standby.signal; sync -f {DATA}""", data=archive)


def configure_replica(c: Cluster, node: int, port: int) -> None:
    hosts = ",".join(f"10.77.0.{n}" for n in c.story.nodes if n != node)
    conninfo = f"host={hosts} port={port} connect_timeout=2 target_session_attrs=primary"
    c.must(node, "lab-postgres", "configure", conninfo, *POSTGRES_SETTINGS, f"fsync = {int(c.story.unflushed)}")


def mend_replica(c: Cluster, node: int) -> None:
    """A database that is stopped reads the setting when it starts."""
    configure_replica(c, node, POSTGRES_PORT)
    if c.run(node, "lab-postgres", "run", "pg_ctl status")[0] != PG_CTL_STOPPED:
        c.must(node, "lab-postgres", "run", "pg_ctl reload")


def install_database(c: Cluster, node: int, archive: bytes) -> None:
    code, said = put_database(c, node, archive)
    if code != 0:
        raise Broken(f"no database on node{node}: {said}")
    configure_replica(c, node, CLOSED_PORT if node == c.story.broken else POSTGRES_PORT)


def copy_database(c: Cluster, primary: int, node: int) -> None:
    """What databases.md asks for before a node returns."""
    copy = subprocess.run([*c.inside(primary), str(postgres_programs() / "pg_basebackup"), "-U", "postgres", "-h",
                           "/run/postgresql", "-D", "-", "-Ft", "-X", "fetch", "-c", "fast", "--no-manifest"],
                          env=c.env, capture_output=True, timeout=60, check=False)
    if copy.returncode == 0:
        put_database(c, node, copy.stdout)


def recover_database(c: Cluster, node: int) -> None:
    """PAF fails to stop a database that has crashed if the node has no quorum yet. So it is first stopped cleanly."""
    c.run(node, "lab-postgres", "run", f"""pg_controldata | grep -q 'state: *shut down' && exit
        rm -f {DATA}/postmaster.pid
        [ -e {DATA}/standby.signal ] || exec postgres --single postgres
        pg_ctl -w -l /dev/null start && pg_ctl -w stop""")


def section(name: str, *lines: str) -> str:
    body = "\n".join(line for line in lines if line).replace("\n", "\n    ")
    return f"{name} {{\n    {body}\n}}"


def heuristics_section(heuristic: str) -> str:
    if not heuristic:
        return ""
    # The default timeout of 5 s is too short for the slow ping.
    return section("heuristics", "mode: on", "timeout: 8000", f"exec_check: {HEURISTIC_COMMANDS[heuristic]}")


def quorum_lines(c: Cluster) -> str:
    if not c.begins_with_qdevice:
        return "two_node: 1" if c.story.count == 2 and not c.story.heavy else ""
    # corosync-qdevice recommends ffsplit only for an even number of nodes, and refuses it with unequal votes.
    suits = c.story.count % 2 == 0 and not c.story.heavy
    ffsplit = (suits and not c.story.lms) or c.story.begins_by_setting("algorithm=ffsplit")
    # Corosync derives the votes for lms only if each node has one.
    votes = 1 if ffsplit else c.story.votes(c.story.nodes) - 1
    host = c.arbiter_address(0) if c.qnetd else f"10.{CLIENTS}.0.{id_of('qnetd')}"
    tls = "required" if c.has_certificates else "off"
    net = section("net", f"host: {host}", f"tls: {tls}", f"algorithm: {'ffsplit' if ffsplit else 'lms'}")
    return section("device", "model: net", f"votes: {votes}", net, heuristics_section(c.story.heuristic))


def corosync_conf(c: Cluster) -> str:
    story = c.story
    nodes = [section("node", f"name: node{n}", f"nodeid: {n}", f"ring0_addr: 10.{CLIENTS}.0.{n}",
                     f"ring1_addr: 10.{SECOND}.0.{n}" if story.networks == "two-links" else "",
                     "quorum_votes: 2" if n == story.heavy else "") for n in story.nodes]
    return "\n".join([
        section("totem", "version: 2", "cluster_name: lab", "crypto_cipher: aes256", "crypto_hash: sha256",
                "token: 1000" if c.control and story.profile != "default" else ""),  # the default is 3000
        section("nodelist", *nodes),
        section("quorum", "provider: corosync_votequorum", quorum_lines(c)),
        section("system", "sched_rr: no"),  # see REALTIME
        section("logging", "to_stderr: no", "to_syslog: yes"), ""])


def add_pairs(parent: ET.Element, tag: str, owner: str, pairs: dict[str, str]) -> None:
    group = parent if parent.tag == tag else ET.SubElement(parent, tag, id=f"{owner}-{tag}")
    for name, value in pairs.items():
        for old in group.findall(f"nvpair[@name='{name}']"):
            group.remove(old)
        ET.SubElement(group, "nvpair", id=f"{owner}-{name}", name=name, value=value)


def add_priorities(configuration: ET.Element, priority: str) -> None:
    if configuration.find("rsc_defaults") is None:
        ET.SubElement(configuration, "rsc_defaults")
    owners = {"default": "rsc_defaults", "small": "resources/primitive[@type='Dummy']", "database": "resources/clone"}
    for i, owner in enumerate(configuration.findall(owners[priority])):
        add_pairs(owner, "meta_attributes", f"ranked{i}", {"priority": "1"})


def add_fence_device(c: Cluster, resources: ET.Element) -> None:
    agent, parameters = "fence_ipmitool", {"pcmk_host_list": " ".join(f"node{n}" for n in c.story.nodes)}
    if c.sbd_disk:
        agent = "fence_sbd"
        parameters.update(devices=c.device_of(c.sbd_disk), power_timeout=str(2 * fencing_delay(c)))
    power = ET.SubElement(resources, "primitive", {"class": "stonith"}, id="power", type=agent)
    add_pairs(power, "instance_attributes", "power", parameters)


def cib(c: Cluster) -> bytes:
    """The lab's CIB, with one fence device and the template `database` in place of its resources."""
    story = c.story
    root = ET.parse(c.dir / "cib.xml").getroot()
    template = (TOP / "crm-snippets/templates/database.xml").read_text().replace("192.0.2.100", ADDRESS)
    database = ET.fromstring(template.replace("/usr/lib/postgresql/15/bin", str(postgres_programs())))
    resources, constraints, properties = (root.findall(f".//{tag}")[0]
                                          for tag in ("resources", "constraints", "cluster_property_set"))
    for part in (resources, constraints):
        part[:] = database.findall(f"{part.tag}/*")
    if story.sbd:
        add_pairs(properties, "cluster_property_set", "lab",
                  {"have-watchdog": "true", "stonith-watchdog-timeout": str(2 * watchdog_seconds(c))})
    else:
        add_fence_device(c, resources)
    if fencing_delay(c):
        add_pairs(properties, "cluster_property_set", "lab", {"stonith-timeout": str(60 + fencing_delay(c))})
    for i, node in enumerate(story.small):
        ET.SubElement(resources, "primitive", {"class": "ocf"}, id=f"small{i}", provider="pacemaker", type="Dummy")
        ET.SubElement(constraints, "rsc_location", id=f"small{i}-at", rsc=f"small{i}", node=f"node{node}", score="50")
    if story.priority:
        add_priorities(root.findall("configuration")[0], story.priority)
    for n, element in zip(story.nodes, root.findall(".//nodes/node")):
        # These are PAF's own scores. It would write them only after some monitors.
        score = "1001" if n == story.primary else "-1000" if n == story.broken else "1000"
        add_pairs(element, "instance_attributes", f"node{n}",
                  {"standby": "on"} if n == story.standby else {"master-pg": score})
    add_pairs(properties, "cluster_property_set", "lab", UNTIL_ALL_HAVE_JOINED)
    # Pacemaker must not slow down because of the load of other test clusters.
    add_pairs(properties, "cluster_property_set", "lab", {"transition-delay": "100ms", "load-threshold": "5000%"})
    return bytes(ET.tostring(root))


def prepare_machines(c: Cluster) -> None:
    """Give each machine ssh and its route, now and at each later boot."""
    (c.dir / "sbin").symlink_to(c.programs / "usr/sbin")
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", str(c.dir / "ssh_key")], check=True)
    (c.dir / "hosts").write_text("127.0.0.1 localhost\n" + "".join(f"10.77.0.{n} node{n}\n" for n in c.story.nodes))
    if c.story.router:
        (c.dir / "router").write_text(ROUTER)
    c.on_switch(CLIENTS, "sh", "-ec", f"ip link set br0 address 02:00:00:00:77:fa; ip addr add {ROUTER}/24 dev br0")
    for program, needed in (("sbd", c.story.runs_sbd), ("fence_sbd", c.story.sbd_disk)):
        if needed and not Path("/usr/sbin", program).exists():
            raise Broken(f"{program} is not installed: run tests/tools/deps/deps.sh outcomes seeds")
    shutil.copy(HERE / "rc.local", c.dir)
    for node in c.story.nodes:
        c.await_boot(node)
        c.must(node, "/run/lab/rc.local")


def prepare_fencing(c: Cluster) -> None:
    story = c.story
    (c.dir / "boot-seconds").write_text(str(BOOT_SECONDS if story.autostart and not story.instant_boot else 0))
    if story.slow_fencing:
        (c.dir / "fencing-seconds").write_text(str(story.slow_fencing))
    if story.wrong_plug:
        (c.dir / f"node{story.wrong_plug}.wrong-plug").touch()
    if story.sbd_disk:
        sbd = ("sbd", "-d", c.device_of(c.sbd_disk))
        c.must(1, *sbd, "-1", str(SBD_DISK_WATCHDOG_SECONDS), "-4", str(fencing_delay(c)), "create")
        for node in story.nodes:
            c.must(1, *sbd, "allocate", f"node{node}")


def sbd_settings(c: Cluster) -> str:
    device = f"SBD_DEVICE={c.device_of(c.sbd_disk)}\n" if c.sbd_disk else ""
    return f"{SBD_SETTINGS}SBD_WATCHDOG_TIMEOUT={watchdog_seconds(c)}\n{device}"


def start_arbiter(c: Cluster, host: str) -> None:
    c.lab("lab_power_on", host)
    if c.qnetd:
        c.lab("lab_qnetd_serve")
    elif host == "bucket":
        c.lab("lab_bucket_start")
    else:
        c.lab("lab_witness_start", host)


def take_snapshot(c: Cluster, machine: Machine, *directories: str) -> None:
    c.must(machine, "tar", "-c", "-f", f"/run/lab/{id_of(machine)}.tar", *directories)


# The trial of a bucket and its 65 objects take over a minute on a busy machine.
SETUP_SECONDS = 240


def run_setup(c: Cluster) -> str:
    """Returns the profile that is in force. If `setup` refuses a profile, the administrator does without."""
    story = c.story
    setup = ["qarbctl", "setup", "--yes", *map(c.device_of, c.arbiters)]
    if story.profile != "default":
        code, said = c.run(story.desk, *setup, f"--profile={story.profile}", timeout=SETUP_SECONDS)
        if code == 0:
            return story.profile
        if "Plan for" in said:
            raise Broken(f"qarbctl setup exits with {code}: {said}")
    c.must(story.desk, *setup, timeout=SETUP_SECONDS)
    return "default"


def rest_state(c: Cluster, node: int) -> str:
    found = re.search(r'"rest": *"([a-z-]+)"', c.run(node, "qarbctl", "status", "--quick", "--output-as=json")[1])
    return found[1] if found else "off"


def keep_awake(c: Cluster) -> None:
    if "witness" in c.story.arbiters and not c.story.rest and rest_state(c, c.story.desk) != "off":
        c.must(c.story.desk, "qarbctl", "set", "--yes", "rest_ms=0")


def choose_gateway(c: Cluster) -> None:
    """The cuts of a story leave the carrier up, as in a virtual machine. So only a ping shows them."""
    if c.story.router and not c.story.heuristic and not c.qnetd:
        c.must(c.story.desk, "qarbctl", "set", "--yes", "gateway=auto")


def replace_qdevice(c: Cluster) -> None:
    """qarbd takes the place of corosync-qdevice in a cluster that serves."""
    story = c.story
    if not story.by_package:
        c.must(story.desk, "qarbctl", "setup", "--yes")
    for node in filter(c.has_qarbd, story.nodes if story.by_package else []):
        c.must(node, "install", "-D", "-m", "644", "/usr/share/qarb/corosync-qdevice.conf",
               f"{UNITS}/corosync-qdevice.service.d/qarbd.conf")
        c.must(node, "systemctl", "daemon-reload")
        c.must(node, "qarbctl", "standin", "update")
    if story.workload:
        c.must(story.desk, "qarbctl", "set", "--yes", "workload=auto", *["gateway=auto"] * story.router)


def is_ready(c: Cluster, users: Users) -> bool:
    """The database serves, its replicas follow and may be promoted, and every resource runs."""
    story = c.story
    replicas = [n for n in story.nodes if n not in (story.primary, story.broken, story.standby)]
    streaming = "select 1 from pg_stat_replication where state = 'streaming'"
    if users.serving() != story.primary or users.query(story.primary, streaming) != ["1"] * len(replicas):
        return False
    code, said = c.execute([*c.inside(story.primary), "crm_mon", "-1", "--inactive", "--output-as=xml"])
    if code != 0:
        return False
    state = ET.fromstring(said)
    scores = [state.find(f"node_attributes/node[@name='node{n}']/attribute[@name='master-pg']") for n in replicas]
    return (all(s is not None and int(s.attrib["value"]) > 0 for s in scores)
            and all(r.get("role") == "Started" for r in state.findall("resources/resource")))


def await_ready(c: Cluster, users: Users) -> None:
    if not wait(START_SECONDS, lambda: is_ready(c, users), 1):
        raise Broken("the database does not start: " + c.run(c.story.primary, "crm_mon", "-1rfA")[1])


def await_joined(c: Cluster, count: int) -> None:
    query = [*c.inside(c.story.desk), "cibadmin", "--query", "--scope", "status"]
    if not wait(START_SECONDS, lambda: c.execute(query)[1].count('join="member"') == count, 1):
        raise Broken("the nodes do not join the DC")


def start_pacemaker(c: Cluster) -> None:
    """It matters which node is the DC when only some nodes have the vote. So the story chooses it, for both runs."""
    dc = c.story.desk
    for nodes in ([dc], c.story.nodes):
        for node in nodes:
            c.must(node, "systemctl", "start", "pacemaker")
        await_joined(c, len(nodes))
    for name in UNTIL_ALL_HAVE_JOINED:
        c.must(dc, "crm_attribute", "--name", name, "--delete")


def all_are_members(c: Cluster) -> bool:
    return c.run(1, "corosync-quorumtool", "-l")[1].count(" node") == c.story.count


def device_votes_everywhere(c: Cluster) -> bool:
    return c.run(1, "corosync-quorumtool", "-s")[1].count(" A,V,") == c.story.count


def hinder_successor(c: Cluster) -> None:
    """Leave behind what an earlier move or an earlier failure leaves."""
    story = c.story
    if story.banned:
        c.must(story.primary, "crm_resource", "--ban", "--promoted", "-r", "pg-clone", "-N", f"node{story.banned}")
    if story.failed:
        for name, value in (("last-failure", str(int(time.time()))), ("fail-count", "INFINITY")):
            c.must(story.failed, "attrd_updater", "--name", f"{name}-pg#start_0", "--update", value)
        if not wait(START_SECONDS, lambda: not c.path(story.failed, f"{DATA}/postmaster.pid").exists()):
            raise Broken(f"the fail count does not stop the database on node{story.failed}")


def prepare_units(c: Cluster, node: int, realtime: bool) -> None:
    story = c.story
    c.path(node, "/etc/default/pacemaker").write_text("PCMK_logfile=none\n")
    if realtime:
        c.path(node, f"{UNITS}/corosync.service.d").mkdir()
        c.path(node, f"{UNITS}/corosync.service.d/lab.conf").write_text(REALTIME)
    if story.runs_sbd:
        c.path(node, "/etc/default/sbd").write_text(sbd_settings(c))
    if node == story.late_node:
        c.path(node, f"{UNITS}/late-time.service").write_text(LATE_TIME.format(seconds=story.late_seconds))
    wanted = {"sbd": story.runs_sbd, "late-time": node == story.late_node,
              "corosync": story.autostart, "pacemaker": story.pacemaker_at_boot,
              "corosync-qdevice": story.autostart and c.begins_with_qdevice}
    enabled = [unit for unit, is_wanted in wanted.items() if is_wanted]
    if enabled:
        c.must(node, "systemctl", "enable", *enabled)


def install(c: Cluster, users: Users, realtime: bool) -> str:
    """Returns the profile that is in force."""
    story = c.story
    prepare_machines(c)
    prepare_fencing(c)
    archive, configuration = empty_database(c), cib(c)
    for host in [] if c.qnetd else hosts_among(c.all_arbiters):
        start_arbiter(c, host)
        if host == "bucket":
            # `qarbctl setup` must bring both files to the other nodes.
            c.lab("lab_bucket_trust", story.desk)
            c.lab("lab_bucket_credentials", story.desk)
        else:
            c.must(host, "qarb-witness", "add", "lab")
    moves = c.begins_with_qdevice and not c.qnetd
    if c.begins_with_qdevice:
        c.lab("lab_qnetd_start")

    def prepare(node: int) -> None:
        install_database(c, node, archive)
        c.path(node, "/etc/corosync/corosync.conf").write_text(corosync_conf(c))
        c.path(node, "/var/lib/pacemaker/cib/cib.xml").write_bytes(configuration)
        prepare_units(c, node, realtime)

    with ThreadPoolExecutor() as pool:
        list(pool.map(prepare, story.nodes))
        for code, said in pool.map(c.start_corosync, story.nodes):
            if code != 0:
                raise Broken(f"Corosync does not start: {said}")
        if not wait(START_SECONDS, lambda: all_are_members(c), 0.5):
            raise Broken("the nodes do not find each other")
    start_pacemaker(c)
    if moves:
        await_ready(c, users)  # a heuristic may depend on the service
    # Otherwise Pacemaker starts the database meanwhile.
    profile = story.profile if c.qnetd else run_setup(c)
    if not c.control:
        keep_awake(c)
        choose_gateway(c)
    await_ready(c, users)
    if story.qnetd and not c.control:
        replace_qdevice(c)
    if not wait(START_SECONDS, lambda: device_votes_everywhere(c), 1):
        raise Broken("the quorum device does not vote on all nodes")
    if "bucket" in c.arbiters:
        c.lab("scene_no_secret_is_logged")
    hinder_successor(c)
    if story.setting:
        c.must(story.primary, "crm_attribute", "--name", story.setting, "--update", PROPERTIES[story.setting][0])
    return profile
