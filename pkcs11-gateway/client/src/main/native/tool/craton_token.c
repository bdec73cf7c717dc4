/*
 * craton-token: initialises a token through any PKCS#11 module, with PINs from files.
 *
 *   craton-token init --module FILE --label TEXT --so-pin-file FILE --user-pin-file FILE [--slot NUMBER]
 *
 * The command is idempotent: it does nothing if a token with this label already has a user PIN. Otherwise it
 * initialises the given slot, or the first uninitialised one, and sets the user PIN. PINs never appear in arguments,
 * output or the environment.
 */
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tool.h"

struct arguments {
    const char *module;
    const char *label;
    const char *so_pin_file;
    const char *user_pin_file;
    bool has_slot;
    CK_SLOT_ID slot;
};

static void usage(void) {
    fputs("usage: craton-token init --module FILE --label TEXT --so-pin-file FILE --user-pin-file FILE [--slot NUMBER]\n", stderr);
    exit(2);
}

static struct arguments parse(int argc, char **argv) {
    struct arguments parsed = {0};
    if (argc < 2 || strcmp(argv[1], "init") != 0 || argc % 2 != 0) {
        usage();
    }
    for (int i = 2; i + 1 < argc; i += 2) {
        char *value = argv[i + 1];
        char *end = value;
        if (strcmp(argv[i], "--module") == 0) {
            parsed.module = value;
        } else if (strcmp(argv[i], "--label") == 0) {
            parsed.label = value;
        } else if (strcmp(argv[i], "--so-pin-file") == 0) {
            parsed.so_pin_file = value;
        } else if (strcmp(argv[i], "--user-pin-file") == 0) {
            parsed.user_pin_file = value;
        } else if (strcmp(argv[i], "--slot") == 0) {
            parsed.slot = strtoul(value, &end, 10);
            parsed.has_slot = true;
            if (*value < '0' || *value > '9' || *end != '\0') {
                stop("--slot %s: not a number", value);
            }
        } else {
            usage();
        }
    }
    if (parsed.module == NULL || parsed.label == NULL || parsed.so_pin_file == NULL || parsed.user_pin_file == NULL) {
        usage();
    }
    if (*parsed.label == '\0' || strlen(parsed.label) > 32) {
        stop("the label must be 1 to 32 bytes long");
    }
    return parsed;
}

struct choice {
    bool found;
    bool complete; /* the label's token has its user PIN */
    bool initialized;
    CK_SLOT_ID slot;
};

/*
 * Selects the token with this label, or else the first slot that can be initialised. A slot that does not answer may
 * hold the token, so no other slot is chosen automatically then.
 */
static struct choice choose(CK_FUNCTION_LIST *functions, const struct arguments *arguments) {
    CK_SLOT_ID slots[MAX_SLOTS];
    CK_ULONG count = MAX_SLOTS;
    CK_UTF8CHAR label[32];
    CK_ULONG silent = 0;
    struct choice choice = {0};
    pad_label(arguments->label, label);
    check(functions->C_GetSlotList(CK_FALSE, slots, &count), "C_GetSlotList");
    CK_TOKEN_INFO info;
    /* The list has only the first empty slot. */
    if (arguments->has_slot && count < MAX_SLOTS && functions->C_GetTokenInfo(arguments->slot, &info) == CKR_OK) {
        slots[count++] = arguments->slot;
    }
    for (CK_ULONG i = 0; i < count; i++) {
        if (functions->C_GetTokenInfo(slots[i], &info) != CKR_OK) {
            silent++;
            continue;
        }
        bool initialized = (info.flags & CKF_TOKEN_INITIALIZED) != 0;
        if (initialized && memcmp(info.label, label, sizeof label) == 0) {
            bool complete = (info.flags & CKF_USER_PIN_INITIALIZED) != 0;
            return (struct choice){.found = true, .complete = complete, .initialized = true, .slot = slots[i]};
        }
        bool wanted = arguments->has_slot ? slots[i] == arguments->slot : !choice.found;
        if (wanted && initialized && arguments->has_slot) {
            stop("slot %lu already holds a token with another label; nothing was changed", slots[i]);
        }
        if (wanted && !initialized) {
            choice = (struct choice){.found = true, .slot = slots[i]};
        }
    }
    if (silent == count) {
        stop("no token is present: are the nodes running?");
    }
    if (silent > 0 && !(arguments->has_slot && choice.found)) {
        stop("%lu of %lu slots did not answer, and may hold this token already; nothing was changed", silent, count);
    }
    if (!choice.found) {
        stop("no slot is free");
    }
    return choice;
}

static void set_user_pin(CK_FUNCTION_LIST *functions, CK_SLOT_ID slot) {
    CK_SESSION_HANDLE session;
    check(functions->C_OpenSession(slot, CKF_SERIAL_SESSION | CKF_RW_SESSION, NULL, NULL, &session), "C_OpenSession");
    check(functions->C_Login(session, CKU_SO, so_pin.bytes, so_pin.size), "C_Login as security officer");
    check(functions->C_InitPIN(session, user_pin.bytes, user_pin.size), "C_InitPIN");
    check(functions->C_Logout(session), "C_Logout");
    check(functions->C_CloseSession(session), "C_CloseSession");
}

int main(int argc, char **argv) {
    struct arguments arguments = parse(argc, argv);
    CK_FUNCTION_LIST *functions = load_module(arguments.module);
    CK_C_INITIALIZE_ARGS options = {.flags = CKF_OS_LOCKING_OK};
    check(functions->C_Initialize(&options), "C_Initialize");
    struct choice choice = choose(functions, &arguments);
    if (choice.complete) {
        printf("token '%s' already exists in slot %lu\n", arguments.label, choice.slot);
    } else {
        CK_UTF8CHAR label[32];
        read_pin(arguments.so_pin_file, &so_pin);
        read_pin(arguments.user_pin_file, &user_pin);
        pad_label(arguments.label, label);
        if (!choice.initialized) {
            check(functions->C_InitToken(choice.slot, so_pin.bytes, so_pin.size, label), "C_InitToken");
        }
        set_user_pin(functions, choice.slot);
        wipe_pins();
        printf("token '%s' initialised in slot %lu\n", arguments.label, choice.slot);
    }
    check(functions->C_Finalize(NULL), "C_Finalize");
    return 0;
}
