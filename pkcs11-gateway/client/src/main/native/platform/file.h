/* Files. Paths are UTF-8 on Windows. Functions that fail set errno. */
#ifndef CRATON_FILE_H
#define CRATON_FILE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include "platform_types.h"

#define CH_PATH_BYTES 4096

/* Differs after a file was changed or replaced. Compare with memcmp. All zero for a missing file. */
struct ch_file_version {
    uint64_t parts[7];
};

enum ch_file_use {
    CH_FILE_TRUSTED, /* other users must not be able to change it */
    CH_FILE_SECRET,  /* nor to read it */
};

/* Opens a file to read its bytes. Child processes do not inherit it. */
FILE *ch_file_open(const char *path);
/* Appends with one write, and creates the file if necessary. Does not follow a symbolic link. */
bool ch_file_append(const char *path, const char *text, size_t size);
bool ch_write_error_output(const char *text, size_t size);
struct ch_file_version ch_file_version(const char *path);
/* Whether the process may read the file, and also write it if asked. */
bool ch_file_is_accessible(const char *path, bool writes);
/* Why the permissions of the file or its directory are too wide for this use, or unknown. Otherwise NULL. */
const char *ch_file_exposure(const char *path, enum ch_file_use use);

bool ch_path_is_absolute(const char *path);
/* The absolute path, with CH_PATH_SEPARATOR between its parts. */
bool ch_path_resolve(const char *path, char resolved[CH_PATH_BYTES]);
/* The file of this library. False if it is linked into a program, as for the fuzzer. */
bool ch_library_path(char path[CH_PATH_BYTES]);
/* The configuration file to use if none is named. Returns whether it is the machine's, and not the user's. */
bool ch_default_config_path(char path[CH_PATH_BYTES]);

/* Like strerror, also for the errors of sockets. */
const char *ch_error_text(int error);

#endif
