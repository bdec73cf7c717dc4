#include "schema.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "conformance.h"

#define MAX_NAMES 128

struct function functions[MAX_FUNCTIONS];
unsigned function_count;

static struct {
    CK_RV code;
    char name[48];
} names[MAX_NAMES];
static unsigned name_count;

static bool read_rows(const char *directory, const char *file, void (*accept)(char *row)) {
    char path[4096], line[1024];
    snprintf(path, sizeof path, "%s/%s", directory, file);
    FILE *rows = fopen(path, "r");
    if (rows == NULL) {
        perror(path);
        return false;
    }
    while (fgets(line, sizeof line, rows) != NULL) {
        line[strcspn(line, "\n")] = '\0';
        accept(line);
    }
    fclose(rows);
    return true;
}

static void accept_constant(char *row) {
    char *value = strchr(row, '\t');
    if (strncmp(row, "CKR_", 4) == 0 && value != NULL && name_count < MAX_NAMES) {
        *value = '\0';
        names[name_count].code = strtoul(value + 1, NULL, 16);
        snprintf(names[name_count++].name, sizeof names[0].name, "%.47s", row + 4);
    }
}

static void accept_function(char *row) {
    if (strncmp(row, "C_", 2) != 0 || function_count == MAX_FUNCTIONS) {
        return;
    }
    struct function *function = &functions[function_count++];
    char *types = strrchr(row, '\t') + 1;
    row[strcspn(row, "\t")] = '\0';
    snprintf(function->name, sizeof function->name, "%.39s", row);
    for (char *type = strtok(types, ","); type != NULL && function->parameters < MAX_PARAMETERS; type = strtok(NULL, ",")) {
        type += strspn(type, " ");
        snprintf(function->types[function->parameters++], sizeof function->types[0], "%.31s", type);
    }
}

bool read_schema(const char *directory) {
    return read_rows(directory, "pkcs11-constants.tsv", accept_constant) && read_rows(directory, "pkcs11-functions.tsv", accept_function);
}

const char *name_of(CK_RV code) {
    static char number[24];
    for (unsigned i = 0; i < name_count; i++) {
        if (names[i].code == code) {
            return names[i].name;
        }
    }
    snprintf(number, sizeof number, "0x%lx", (unsigned long)code);
    return number;
}
