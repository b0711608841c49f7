/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Prints metrics in the Prometheus text format 0.0.4. A name is given without its "qarb_". */
#ifndef QARB_CLI_METRICS_H
#define QARB_CLI_METRICS_H

/* All samples of a metric must follow its header. A name that ends in "_total" is a counter. */
void metrics_header(const char *name, const char *help);

/* METRICS_SAMPLE("up", "1", "node", name): the labels follow as pairs of name and value. */
#define METRICS_SAMPLE(name, value, ...)                                                           \
	metrics_sample(name, value, (const char *const[]){ __VA_ARGS__, nullptr })
/* in: labels, may be nullptr. */
void metrics_sample(const char *name, const char *value, const char *const labels[]);

#endif
