/* The calling process and thread, and forks. */
#ifndef CRATON_THIS_PROCESS_H
#define CRATON_THIS_PROCESS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Call before the first use of a socket. From then on, the library stays loaded. */
void ch_platform_start(void);

/* Identifies this process among its ancestors, without a system call. Changes in the child of a fork; never 0. */
unsigned ch_process_number(void);
uint32_t ch_process_id(void);
/* The program's name without its directory, cut to fit. */
void ch_program_name(char *name, size_t size);
/* Identifies the user in a message. */
void ch_user_name(char *name, size_t size);
/* False if the variable is unset or empty, or if the program has raised privileges. A longer value is cut. */
bool ch_environment(const char *variable, char *value, size_t size);

/* A number that differs between running threads. */
uint64_t ch_thread_id(void);
void ch_yield(void);

/*
 * A fork waits until no thread is between ch_forks_hold and ch_forks_release, so that the child inherits no lock that
 * OpenSSL holds. Do not block in between, and do not nest. Call ch_forks_watch once before.
 */
void ch_forks_watch(void);
void ch_forks_hold(void);
void ch_forks_release(void);

#endif
