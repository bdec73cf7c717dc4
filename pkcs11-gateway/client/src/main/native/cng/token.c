#include "token.h"

#include <stdlib.h>
#include <string.h>

#include "bytes.h"
#include "clock.h"
#include "file.h"
#include "integrity.h"
#include "lock.h"
#include "log.h"
#include "sha256.h"
#include "wide.h"

#define MAX_SLOTS 256
/* A session that was idle for longer is checked first. An operator may have closed it, or a long outage. */
#define TRUSTED_MS 1000

CK_FUNCTION_LIST *p11;

/* Held while connecting and logging in, so that threads do not each spend an attempt on a wrong PIN. */
static ch_mutex setup_lock;
static struct ch_config config; /* constant once p11 is set */
static bool has_slot;
static CK_SLOT_ID slot;
/* Identifies the last PIN that the token rejected, and the PIN file at that time. */
static uint8_t rejected[CH_SHA256_BYTES];

static ch_mutex pool_lock;
static struct session *idle;
static unsigned users;
static unsigned generation;

const struct ch_config *token_config(void) {
    return &config;
}

static SECURITY_STATUS translate(CK_RV rv) {
    switch (rv) {
        case CKR_HOST_MEMORY:
            return NTE_NO_MEMORY;
        case CKR_DEVICE_MEMORY:
            return NTE_TOKEN_KEYSET_STORAGE_FULL;
        case CKR_DEVICE_ERROR:
        case CKR_DEVICE_REMOVED:
        case CKR_TOKEN_NOT_PRESENT:
        case CKR_SESSION_COUNT:
        case CKR_SESSION_CLOSED:
        case CKR_SESSION_HANDLE_INVALID:
        case CKR_CRYPTOKI_NOT_INITIALIZED:
            return NTE_DEVICE_NOT_READY;
        case CKR_PIN_INCORRECT:
            return NTE_INCORRECT_PASSWORD;
        case CKR_PIN_LOCKED:
            return NTE_AUTHENTICATION_IGNORED;
        case CKR_USER_NOT_LOGGED_IN:
        case CKR_ACTION_PROHIBITED:
        case CKR_FUNCTION_REJECTED:
        case CKR_KEY_FUNCTION_NOT_PERMITTED:
        case CKR_TOKEN_WRITE_PROTECTED:
            return NTE_PERM;
        case CKR_KEY_HANDLE_INVALID:
        case CKR_OBJECT_HANDLE_INVALID:
            return NTE_BAD_KEYSET;
        case CKR_SIGNATURE_INVALID:
        case CKR_SIGNATURE_LEN_RANGE:
            return NTE_BAD_SIGNATURE;
        case CKR_DATA_INVALID:
        case CKR_DATA_LEN_RANGE:
        case CKR_ENCRYPTED_DATA_INVALID:
        case CKR_ENCRYPTED_DATA_LEN_RANGE:
        case CKR_ATTRIBUTE_VALUE_INVALID:
        case CKR_TEMPLATE_INCONSISTENT:
            return NTE_BAD_DATA;
        case CKR_MECHANISM_INVALID:
        case CKR_KEY_SIZE_RANGE:
        case CKR_CURVE_NOT_SUPPORTED:
            return NTE_NOT_SUPPORTED;
        case CKR_MECHANISM_PARAM_INVALID:
        case CKR_ARGUMENTS_BAD:
            return NTE_INVALID_PARAMETER;
        default:
            return NTE_FAIL;
    }
}

SECURITY_STATUS status_of(CK_RV rv) {
    if (rv == CKR_OK) {
        return ERROR_SUCCESS;
    }
    ch_log(&config, "CNG: PKCS#11 returned 0x%lx, reported as 0x%lx", rv, (unsigned long)translate(rv));
    return translate(rv);
}

/* ---- connecting; the caller holds setup_lock ---- */

/* Only from the provider's own directory, so that the search path cannot substitute another file. */
static CK_FUNCTION_LIST *load_library(void) {
    char self[CH_PATH_BYTES];
    wchar_t path[CH_PATH_BYTES + ARRAYSIZE(KSP_LIBRARY_FILE)];
    CK_FUNCTION_LIST *functions = NULL;
    if (!ch_library_path(self) || !ch_to_wide(self, path, CH_PATH_BYTES)) {
        return NULL;
    }
    wcscpy(wcsrchr(path, L'\\') + 1, KSP_LIBRARY_FILE);
    HMODULE library = LoadLibraryExW(path, NULL, LOAD_LIBRARY_SEARCH_SYSTEM32);
    CK_C_GetFunctionList get = library == NULL ? NULL : (CK_C_GetFunctionList)(void (*)(void))GetProcAddress(library, "C_GetFunctionList");
    if (get == NULL || get(&functions) != CKR_OK) {
        ch_warn(&config, "craton_hsm.dll cannot be loaded from the directory of %s", self);
    }
    return functions;
}

/*
 * The library reads its configuration only once, so it is not initialised before there is one. It is never finalised,
 * because the application may use it too.
 */
static SECURITY_STATUS start_library(void) {
    if (p11 == NULL) {
        ch_config_load(&config, NULL);
        if (config.nodes == 0) {
            return NTE_DEVICE_NOT_FOUND;
        }
        p11 = ch_integrity_check() == CH_CHANGED ? NULL : load_library();
    }
    CK_RV rv = p11 == NULL ? CKR_GENERAL_ERROR : p11->C_Initialize(&(CK_C_INITIALIZE_ARGS){.flags = CKF_OS_LOCKING_OK});
    return rv == CKR_OK || rv == CKR_CRYPTOKI_ALREADY_INITIALIZED ? ERROR_SUCCESS : NTE_PROVIDER_DLL_FAIL;
}

/* Empty for a slot without a token. */
static CK_RV read_label(CK_SLOT_ID of, char label[CH_TOKEN_BYTES]) {
    CK_TOKEN_INFO info;
    CK_RV rv = p11->C_GetTokenInfo(of, &info);
    size_t length = rv == CKR_OK && (info.flags & CKF_TOKEN_INITIALIZED) != 0 ? sizeof info.label : 0;
    while (length > 0 && info.label[length - 1] == ' ') {
        length--;
    }
    memcpy(label, info.label, length);
    label[length] = '\0';
    return rv;
}

/* Without a gateway, the list of slots is empty. */
static SECURITY_STATUS find_slot(void) {
    CK_SLOT_ID slots[MAX_SLOTS];
    CK_ULONG count = MAX_SLOTS;
    char label[CH_TOKEN_BYTES];
    unsigned matches = 0;
    CK_RV rv = p11->C_GetSlotList(CK_TRUE, slots, &count);
    for (CK_ULONG i = 0; rv == CKR_OK && i < count; i++) {
        rv = read_label(slots[i], label);
        if (label[0] != '\0' && (config.cng_token[0] == '\0' || strcmp(label, config.cng_token) == 0)) {
            slot = slots[i];
            matches++;
        }
    }
    if (rv == CKR_OK && count == 0) {
        ch_warn(&config, "CNG: no node can be reached, or the cluster does not admit this application to any token");
        return NTE_DEVICE_NOT_READY;
    }
    if (rv == CKR_OK && matches != 1) {
        ch_warn(&config, "CNG: %u tokens match cng_token = '%s'; set it to the label of a granted token, without quotes", matches, config.cng_token);
        return NTE_DEVICE_NOT_FOUND;
    }
    has_slot = rv == CKR_OK;
    return status_of(rv);
}

static SECURITY_STATUS open_session(struct session *session) {
    SECURITY_STATUS status = start_library();
    if (status == ERROR_SUCCESS && !has_slot) {
        status = find_slot();
    }
    if (status == ERROR_SUCCESS) {
        status = status_of(p11->C_OpenSession(slot, CKF_SERIAL_SESSION | CKF_RW_SESSION, NULL, NULL, &session->handle));
    }
    has_slot = status == ERROR_SUCCESS;
    ch_lock(&pool_lock);
    session->generation = generation;
    ch_unlock(&pool_lock);
    return status;
}

/* A service that repeats a call with an outdated PIN would lock the token for everyone, so each PIN fails only once. */
static SECURITY_STATUS present(struct session *session, CK_USER_TYPE user, const struct pin *pin) {
    struct ch_file_version file = ch_file_version(config.cng_pin_file);
    struct ch_sha256 hash;
    uint8_t attempt[CH_SHA256_BYTES];
    ch_sha256_begin(&hash);
    ch_sha256_add(&hash, &file, sizeof file);
    ch_sha256_add(&hash, pin->text, strlen(pin->text));
    ch_sha256_end(&hash, attempt);
    CK_RV rv = memcmp(attempt, rejected, sizeof attempt) == 0
        ? CKR_PIN_INCORRECT
        : p11->C_Login(session->handle, user, (CK_UTF8CHAR *)pin->text, (CK_ULONG)strlen(pin->text));
    if (rv == CKR_PIN_INCORRECT) {
        memcpy(rejected, attempt, sizeof rejected);
    } else if (rv == CKR_OK) {
        ch_wipe(rejected, sizeof rejected);
    }
    ch_wipe(&hash, sizeof hash);
    ch_wipe(attempt, sizeof attempt);
    return status_of(rv == CKR_USER_ALREADY_LOGGED_IN ? CKR_OK : rv);
}

static SECURITY_STATUS log_in(struct session *session, CK_USER_TYPE user, const struct pin *given) {
    struct pin stored;
    if (given->text[0] != '\0') {
        return present(session, user, given);
    }
    /* Other providers would show a dialog here. */
    SECURITY_STATUS status = stored_pin_read(&config, &stored) ? present(session, user, &stored) : NTE_SILENT_CONTEXT;
    ch_wipe(&stored, sizeof stored);
    return status;
}

/* ---- the pool ---- */

static void close_all(struct session *session) {
    while (session != NULL) {
        struct session *next = session->next;
        if (session->handle != CK_INVALID_HANDLE) {
            (void)p11->C_CloseSession(session->handle); /* after a failure, the cluster closes it when the process is gone */
        }
        free(session);
        session = next;
    }
}

void token_retain(void) {
    ch_lock(&pool_lock);
    users++;
    ch_unlock(&pool_lock);
}

void token_release(void) {
    struct session *unused = NULL;
    ch_lock(&setup_lock);
    ch_lock(&pool_lock);
    if (--users == 0) {
        unused = idle;
        idle = NULL;
        has_slot = false;
    }
    ch_unlock(&pool_lock);
    close_all(unused);
    ch_unlock(&setup_lock);
}

static struct session *take(void) {
    ch_lock(&pool_lock);
    struct session *session = idle;
    if (session != NULL) {
        idle = session->next;
        session->next = NULL;
    }
    ch_unlock(&pool_lock);
    return session != NULL ? session : calloc(1, sizeof *session);
}

static CK_RV check(struct session *session) {
    CK_SESSION_INFO info;
    CK_RV rv = p11->C_GetSessionInfo(session->handle, &info);
    session->is_logged_in = rv == CKR_OK && info.state == CKS_RW_USER_FUNCTIONS;
    return rv;
}

/* Opens the session, or replaces it if the cluster no longer knows it. */
static SECURITY_STATUS prepare(struct session *session) {
    CK_RV rv = session->handle == CK_INVALID_HANDLE ? CKR_OK : check(session);
    bool is_lost = rv == CKR_SESSION_HANDLE_INVALID || rv == CKR_SESSION_CLOSED || rv == CKR_CRYPTOKI_NOT_INITIALIZED;
    if (session->handle != CK_INVALID_HANDLE && !is_lost) {
        return status_of(rv);
    }
    session->handle = CK_INVALID_HANDLE;
    ch_lock(&setup_lock);
    if (is_lost) {
        has_slot = false;
        ch_lock(&pool_lock);
        generation++;
        ch_unlock(&pool_lock);
    }
    SECURITY_STATUS status = open_session(session);
    ch_unlock(&setup_lock);
    return status == ERROR_SUCCESS ? status_of(check(session)) : status;
}

SECURITY_STATUS token_begin(const struct pin *pin, enum login login, struct session **taken) {
    struct session *session = take();
    if (session == NULL) {
        return NTE_NO_MEMORY;
    }
    bool is_trusted = session->is_logged_in && ch_now() - session->checked < TRUSTED_MS;
    SECURITY_STATUS status = is_trusted ? ERROR_SUCCESS : prepare(session);
    if (status == ERROR_SUCCESS && !session->is_logged_in) {
        ch_lock(&setup_lock);
        status = log_in(session, CKU_USER, pin);
        ch_unlock(&setup_lock);
        session->is_logged_in = status == ERROR_SUCCESS;
        bool lacks_pin = status == NTE_SILENT_CONTEXT || status == NTE_INCORRECT_PASSWORD;
        status = lacks_pin && login == LOGIN_IF_POSSIBLE ? ERROR_SUCCESS : status;
    }
    if (status != ERROR_SUCCESS) {
        return token_end(session, status);
    }
    *taken = session;
    return ERROR_SUCCESS;
}

SECURITY_STATUS token_end(struct session *session, SECURITY_STATUS status) {
    session->checked = ch_now();
    session->is_logged_in &= status == ERROR_SUCCESS;
    ch_lock(&pool_lock);
    session->next = idle;
    idle = session;
    ch_unlock(&pool_lock);
    return status;
}

SECURITY_STATUS token_authorize(struct session *session, const struct pin *pin) {
    ch_lock(&setup_lock);
    SECURITY_STATUS status = log_in(session, CKU_CONTEXT_SPECIFIC, pin);
    ch_unlock(&setup_lock);
    return status;
}

bool token_admits_caller(void) {
    HANDLE impersonated;
    if (!OpenThreadToken(GetCurrentThread(), TOKEN_QUERY, TRUE, &impersonated)) {
        return GetLastError() == ERROR_NO_TOKEN;
    }
    (void)CloseHandle(impersonated);
    FILE *key = ch_file_open(config.tls_private_key);
    return key != NULL && fclose(key) == 0;
}

SECURITY_STATUS token_label(struct session *session, char label[CH_TOKEN_BYTES]) {
    CK_SESSION_INFO info;
    CK_RV rv = p11->C_GetSessionInfo(session->handle, &info);
    return status_of(rv == CKR_OK ? read_label(info.slotID, label) : rv);
}

SECURITY_STATUS token_find(struct session *session, CK_ATTRIBUTE *template, CK_ULONG attributes, CK_OBJECT_HANDLE *found, CK_ULONG *count) {
    CK_RV rv = p11->C_FindObjectsInit(session->handle, template, attributes);
    if (rv == CKR_OK) {
        rv = p11->C_FindObjects(session->handle, found, *count, count);
        (void)p11->C_FindObjectsFinal(session->handle); /* fails only with its session */
    }
    return status_of(rv);
}
