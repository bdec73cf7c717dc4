/*
 * The gate that every call passes. A forked child detects from its process number that the library's state belongs to
 * its parent. It leaves that state alone (its locks may be held by threads that do not exist in the child) and creates
 * its own.
 */
#ifndef CRATON_GATE_H
#define CRATON_GATE_H

#include "library.h"

/* Implement C_Initialize and C_Finalize. */
CK_RV ch_gate_open(void);
CK_RV ch_gate_close(void);

/* Returns the library, which cannot be finalized until ch_leave, or NULL if this process has not initialized it. */
struct ch_library *ch_enter(void);
void ch_leave(struct ch_library *library);

#endif
