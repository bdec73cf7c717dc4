/* One-line log messages for operators, such as a failover or a malformed reply. Never log data or PINs. */
#ifndef CRATON_LOG_H
#define CRATON_LOG_H

#include "config.h"
#include "file.h"

void ch_log(const struct ch_config *config, const char *format, ...) __attribute__((format(CH_PRINTF, 2, 3)));

/* Like ch_log, but writes to standard error if logging is off. */
void ch_warn(const struct ch_config *config, const char *format, ...) __attribute__((format(CH_PRINTF, 2, 3)));

/* Warns and returns false if other users have too much access to the file. */
bool ch_check_permissions(const struct ch_config *config, const char *path, enum ch_file_use use);

#endif
