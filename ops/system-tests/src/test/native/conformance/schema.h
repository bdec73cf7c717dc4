/* The tables that the module's header is generated from: functions with their parameters, and the names of return values. */
#ifndef CRATON_CONFORMANCE_SCHEMA_H
#define CRATON_CONFORMANCE_SCHEMA_H

#include <stdbool.h>

#define MAX_FUNCTIONS 128
#define MAX_PARAMETERS 10

struct function {
    char name[40];
    unsigned parameters;
    char types[MAX_PARAMETERS][32];
};

/* In function-list order. */
extern struct function functions[MAX_FUNCTIONS];
extern unsigned function_count;

bool read_schema(const char *directory);

#endif
