/* craton-cng: installs the key storage provider and prepares it for use. It calls the provider in its own directory. */
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "bytes.h"
#include "file.h"
#include "integrity.h"
#include "ksp.h"
#include "stored_pin.h"
#include "text.h"
#include "wide.h"

#define PATH_LENGTH 1024
#define TEXT_BYTES 4096
#define MAX_CERTIFICATE_BYTES 65536
#define STATUS_NOT_FOUND ((NTSTATUS)0xC0000225)
#define STATUS_NOT_IMPLEMENTED ((NTSTATUS)0xC0000002)

static const char USAGE[] =
    "Usage: craton-cng COMMAND\n"
    "\n"
    "  register             Copy the provider to System32 and register it with CNG\n"
    "  unregister           Remove both again; keys, configuration and certificates stay\n"
    "  set-pin              Check the token's user PIN and store it, protected with DPAPI\n"
    "  test                 Connect, log in and list the keys\n"
    "  link [--user] [KEY]  Add the certificates of all keys, or of one, to the store My\n"
    "\n"
    "set-pin asks for the PIN, or reads it from standard input. link --user uses your own store\n"
    "instead of the machine's. Only test and link --user work without an administrator.\n"
    "The configuration is %ProgramData%\\Craton\\client.conf, or the file in CRATON_HSM_CONFIG.\n"
    "\n"
    "Examples:\n"
    "  craton-cng set-pin < user.pin\n"
    "  craton-cng link --user code-signing\n"
    "\n"
    "Exit code: 0 for success, 1 for a failure, 2 for wrong arguments.\n";

/* The library comes first and its check value next, so that no process loads a provider without them. */
static const wchar_t *const FILES[] = {KSP_LIBRARY_FILE, KSP_LIBRARY_FILE L".hmac", KSP_FILE, KSP_FILE L".hmac"};

static struct ch_config config;
static const struct ksp_functions *ksp;
static NCRYPT_PROV_HANDLE provider;

int wmain(int count, wchar_t **arguments);

/* Closing the provider closes the sessions, which would otherwise stay open in the cluster for 15 minutes. */
_Noreturn static void finish(int code) {
    if (provider != 0) {
        (void)ksp->FreeProvider(provider);
    }
    exit(code);
}

/* A console takes UTF-16, and anything else gets UTF-8. */
__attribute__((format(gnu_printf, 2, 3))) static void print(DWORD stream, const char *format, ...) {
    char text[TEXT_BYTES];
    wchar_t wide[TEXT_BYTES];
    DWORD written;
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    if (!ch_to_wide(text, wide, ARRAYSIZE(wide)) || !WriteConsoleW(GetStdHandle(stream), wide, (DWORD)wcslen(wide), &written, NULL)) {
        (void)WriteFile(GetStdHandle(stream), text, (DWORD)strlen(text), &written, NULL);
    }
}

/* Valid until the next call. Labels come from other applications, so control characters are replaced. */
static const char *utf8(const wchar_t *wide) {
    static char text[TEXT_BYTES];
    if (!ch_to_utf8(wide, text, sizeof text)) {
        return "?";
    }
    for (char *at = text; *at != '\0'; at++) {
        *at = (unsigned char)*at < ' ' ? '?' : *at;
    }
    return text;
}

static const char *advice_for(LONG code) {
    switch (code) {
        case ERROR_ACCESS_DENIED:
        case E_ACCESSDENIED:
        case (NTSTATUS)0xC0000022:
            return "access denied; run this command as an administrator";
        case ERROR_SHARING_VIOLATION:
            return "a program uses the file; stop it or restart Windows";
        case ERROR_FILE_NOT_FOUND:
        case ERROR_MOD_NOT_FOUND:
        case NTE_PROVIDER_DLL_FAIL:
            return "a file is missing or damaged; unpack the whole ZIP file again";
        case NTE_DEVICE_NOT_FOUND:
            return "the configuration or its token is unusable";
        case NTE_DEVICE_NOT_READY:
            return "no token can be reached; the first line above has the reason";
        case NTE_SILENT_CONTEXT:
            return "no usable PIN is stored; run craton-cng set-pin";
        case NTE_INCORRECT_PASSWORD:
            return "the PIN is wrong";
        case NTE_AUTHENTICATION_IGNORED:
            return "the PIN is locked or revoked; ask a security officer";
        case NTE_BAD_KEYSET:
            return "there is no such key, or it is not granted to this application";
        case NTE_KEYSET_ENTRY_BAD:
            return "several keys have this label; name one as LABEL;id=HEX";
        case NTE_NOT_FOUND:
            return "the token has no certificate for it";
        default:
            return "failed";
    }
}

static bool succeeded(LONG code, const char *action, const wchar_t *subject) {
    if (code != ERROR_SUCCESS) {
        print(STD_ERROR_HANDLE, "craton-cng: cannot %s%s: %s (0x%08lx)\n", action, utf8(subject), advice_for(code), (unsigned long)code);
    }
    return code == ERROR_SUCCESS;
}

static void require(LONG code, const char *action, const wchar_t *subject) {
    if (!succeeded(code, action, subject)) {
        finish(1);
    }
}

static LONG error_unless(bool has_succeeded) {
    return has_succeeded ? ERROR_SUCCESS : (LONG)GetLastError();
}

static void path_of(const wchar_t *file, bool is_installed, wchar_t path[PATH_LENGTH]) {
    DWORD room = PATH_LENGTH - 64;
    DWORD length = is_installed ? GetSystemDirectoryW(path, room) : GetModuleFileNameW(NULL, path, room);
    require(length > 0 && length < room ? ERROR_SUCCESS : ERROR_FILENAME_EXCED_RANGE, "find ", file);
    wcscat(wcscpy(is_installed ? path + length : wcsrchr(path, L'\\'), L"\\"), file);
}

/* A DLL itself accepts that its .hmac file is missing. */
static void require_intact_files(void) {
    const wchar_t *const libraries[] = {KSP_LIBRARY_FILE, KSP_FILE};
    wchar_t path[PATH_LENGTH];
    for (size_t i = 0; i < ARRAYSIZE(libraries); i++) {
        path_of(libraries[i], false, path);
        require(ch_integrity_of(utf8(path)) == CH_INTACT ? ERROR_SUCCESS : NTE_PROVIDER_DLL_FAIL, "verify ", path);
    }
}

/* ---- register, unregister ---- */

/* MinGW declares none of these functions. */
static FARPROC cng_function(const char *name) {
    FARPROC function = GetProcAddress(LoadLibraryExW(L"bcrypt.dll", NULL, LOAD_LIBRARY_SEARCH_SYSTEM32), name);
    require(error_unless(function != NULL), "find a function of ", L"bcrypt.dll");
    return function;
}

#define CNG(name, ...) ((NTSTATUS(WINAPI *)(__VA_ARGS__))(void (*)(void))cng_function(#name))

/* A DLL that is loaded cannot be deleted, but it can be renamed. Windows then deletes it at its next start. */
static void remove_installed(const wchar_t *file) {
    wchar_t path[PATH_LENGTH], directory[PATH_LENGTH], old[PATH_LENGTH];
    path_of(file, true, path);
    path_of(L"", true, directory);
    if (!DeleteFileW(path) && GetLastError() != ERROR_FILE_NOT_FOUND) {
        require(error_unless(GetTempFileNameW(directory, L"crt", 0, old) != 0 && MoveFileExW(path, old, MOVEFILE_REPLACE_EXISTING)), "remove ", path);
        require(error_unless(MoveFileExW(old, NULL, MOVEFILE_DELAY_UNTIL_REBOOT)), "schedule the removal of ", old);
    }
}

static void register_provider(void) {
    wchar_t from[PATH_LENGTH], to[PATH_LENGTH];
    wchar_t *names[] = {NCRYPT_KEY_STORAGE_ALGORITHM};
    CRYPT_INTERFACE_REG storage = {NCRYPT_KEY_STORAGE_INTERFACE, CRYPT_LOCAL, 1, names};
    CRYPT_INTERFACE_REG *interfaces[] = {&storage};
    CRYPT_IMAGE_REG image = {KSP_FILE, 1, interfaces};
    CRYPT_PROVIDER_REG registration = {.pUM = &image};
    require_intact_files();
    for (size_t i = 0; i < ARRAYSIZE(FILES); i++) {
        path_of(FILES[i], false, from);
        path_of(FILES[i], true, to);
        require(_wcsicmp(from, to) == 0 ? ERROR_FILE_NOT_FOUND : ERROR_SUCCESS, "install from System32 itself: ", from);
        remove_installed(FILES[i]);
        require(error_unless(CopyFileW(from, to, TRUE)), "write ", to);
    }
    require(CNG(BCryptRegisterProvider, LPCWSTR, ULONG, CRYPT_PROVIDER_REG *)(KSP_NAME, CRYPT_OVERWRITE, &registration), "register ", KSP_NAME);
    require(CNG(BCryptAddContextFunctionProvider, ULONG, LPCWSTR, ULONG, LPCWSTR, LPCWSTR, ULONG)(
        CRYPT_LOCAL, NULL, NCRYPT_KEY_STORAGE_INTERFACE, NCRYPT_KEY_STORAGE_ALGORITHM, KSP_NAME, CRYPT_PRIORITY_BOTTOM), "register ", KSP_NAME);
    print(STD_OUTPUT_HANDLE, "Registered \"%s\". Restart the programs that used an earlier version.\n", utf8(KSP_NAME));
}

/* Wine keeps no registrations, and does not implement their removal. */
static void require_gone(NTSTATUS status) {
    require(status == STATUS_NOT_FOUND || status == STATUS_NOT_IMPLEMENTED ? ERROR_SUCCESS : status, "unregister ", KSP_NAME);
}

static void unregister_provider(void) {
    require_gone(CNG(BCryptRemoveContextFunctionProvider, ULONG, LPCWSTR, ULONG, LPCWSTR, LPCWSTR)(
        CRYPT_LOCAL, NULL, NCRYPT_KEY_STORAGE_INTERFACE, NCRYPT_KEY_STORAGE_ALGORITHM, KSP_NAME));
    require_gone(CNG(BCryptUnregisterProvider, LPCWSTR)(KSP_NAME));
    for (size_t i = ARRAYSIZE(FILES); i > 0; i--) {
        remove_installed(FILES[i - 1]);
    }
    print(STD_OUTPUT_HANDLE, "Removed \"%s\".\n", utf8(KSP_NAME));
}

/* ---- set-pin, test, link ---- */

static void open_provider(void) {
    wchar_t path[PATH_LENGTH];
    (void)SetEnvironmentVariableW(L"CRATON_HSM_LOG", L"stderr");
    ch_config_load(&config, NULL);
    if (config.nodes == 0) {
        finish(1);
    }
    require_intact_files();
    path_of(KSP_FILE, false, path);
    HMODULE module = LoadLibraryExW(path, NULL, LOAD_LIBRARY_SEARCH_SYSTEM32);
    FARPROC get = module == NULL ? NULL : GetProcAddress(module, "GetKeyStorageInterface");
    require(error_unless(get != NULL), "load ", path);
    require(((ksp_get_interface_fn *)(void (*)(void))get)(KSP_NAME, &ksp, 0), "load ", path);
    require(ksp->OpenProvider(&provider, KSP_NAME, 0), "open ", KSP_NAME);
}

/* Returns the label of the token. */
static const char *log_in(void) {
    wchar_t label[CH_TOKEN_BYTES];
    DWORD size;
    require(ksp->GetProviderProperty(provider, KSP_TOKEN_PROPERTY, (BYTE *)label, sizeof label, &size, 0), "log in", L"");
    return utf8(label);
}

/* Reads one line, without echo and without the buffers of the C library. */
static bool read_pin(struct pin *pin, wchar_t wide[MAX_PIN_BYTES + 1]) {
    HANDLE input = GetStdHandle(STD_INPUT_HANDLE);
    DWORD mode, length = 0, more = 0;
    if (GetConsoleMode(input, &mode)) {
        print(STD_ERROR_HANDLE, "User PIN: ");
        bool is_read = SetConsoleMode(input, mode & ~(DWORD)ENABLE_ECHO_INPUT) && ReadConsoleW(input, wide, MAX_PIN_BYTES, &length, NULL);
        (void)SetConsoleMode(input, mode);
        print(STD_ERROR_HANDLE, "\n");
        wide[wcscspn(wide, L"\r\n")] = L'\0';
        return is_read && wide[0] != L'\0' && ch_to_utf8(wide, pin->text, sizeof pin->text);
    }
    while (length < MAX_PIN_BYTES && strchr(pin->text, '\n') == NULL && ReadFile(input, pin->text + length, MAX_PIN_BYTES - length, &more, NULL) && more > 0) {
        length += more;
    }
    if (ch_text_is_wide(pin->text, length)) {
        return false;
    }
    size_t mark = ch_text_mark(pin->text, length);
    memmove(pin->text, pin->text + mark, sizeof pin->text - mark);
    pin->text[strcspn(pin->text, "\r\n")] = '\0';
    return pin->text[0] != '\0' && ch_to_wide(pin->text, wide, MAX_PIN_BYTES + 1);
}

static void set_pin(void) {
    struct pin pin = {0};
    wchar_t wide[MAX_PIN_BYTES + 1] = {0};
    open_provider();
    bool is_read = read_pin(&pin, wide);
    if (!is_read) {
        print(STD_ERROR_HANDLE, "craton-cng: expected one line with the PIN, in UTF-8\n");
    }
    bool is_stored = is_read && succeeded(ksp->SetProviderProperty(provider, NCRYPT_PIN_PROPERTY, (BYTE *)wide, sizeof wide, 0), "log in", L"")
        && succeeded((LONG)stored_pin_write(&config, &pin), "write the PIN file", L"") && stored_pin_read(&config, &pin);
    ch_wipe(&pin, sizeof pin);
    ch_wipe(wide, sizeof wide);
    if (!is_stored) {
        finish(1);
    }
    print(STD_OUTPUT_HANDLE, "Stored the PIN of the token %s in %s.\n", log_in(), config.cng_pin_file);
}

/* Returns NULL after the last key. The caller frees the result. */
static NCryptKeyName *next_key(void **state) {
    NCryptKeyName *name = NULL;
    SECURITY_STATUS status = ksp->EnumKeys(provider, NULL, &name, state, 0);
    require(status == NTE_NO_MORE_ITEMS ? ERROR_SUCCESS : status, "list the keys", L"");
    return status == ERROR_SUCCESS ? name : NULL;
}

static void test(void) {
    void *state = NULL;
    unsigned count = 0;
    open_provider();
    print(STD_OUTPUT_HANDLE, "Logged in to the token %s.\n", log_in());
    for (NCryptKeyName *name; (name = next_key(&state)) != NULL; (void)ksp->FreeBuffer(name)) {
        print(STD_OUTPUT_HANDLE, "%s%-11s ", count++ == 0 ? "\nALGORITHM   KEY\n" : "", utf8(name->pszAlgid));
        print(STD_OUTPUT_HANDLE, "%s\n", utf8(name->pszName));
    }
    print(STD_OUTPUT_HANDLE, "\nRSA and EC keys that are granted to this machine: %u\n", count);
}

static void print_certificate(PCCERT_CONTEXT certificate) {
    wchar_t subject[256];
    BYTE thumbprint[20];
    DWORD size = sizeof thumbprint;
    bool has_thumbprint = CertGetCertificateContextProperty(certificate, CERT_SHA1_HASH_PROP_ID, thumbprint, &size);
    for (DWORD i = 0; has_thumbprint && i < size; i++) {
        print(STD_OUTPUT_HANDLE, "%02X", thumbprint[i]);
    }
    (void)CertGetNameStringW(certificate, CERT_NAME_SIMPLE_DISPLAY_TYPE, 0, NULL, subject, ARRAYSIZE(subject));
    print(STD_OUTPUT_HANDLE, "  %s", utf8(subject));
}

/* The store is opened for each certificate, because wine loses additions once it has found an existing one. */
static LONG add_certificate(const BYTE *encoded, DWORD size, const CRYPT_KEY_PROV_INFO *link) {
    PCCERT_CONTEXT added = NULL;
    HCERTSTORE store = CertOpenStore(CERT_STORE_PROV_SYSTEM_W, 0, 0, link->dwFlags == 0 ? CERT_SYSTEM_STORE_CURRENT_USER : CERT_SYSTEM_STORE_LOCAL_MACHINE, L"My");
    require(error_unless(store != NULL), "open the certificate store", L"");
    LONG status = error_unless(CertAddEncodedCertificateToStore(store, X509_ASN_ENCODING, encoded, size, CERT_STORE_ADD_USE_EXISTING, &added)
        && CertSetCertificateContextProperty(added, CERT_KEY_PROV_INFO_PROP_ID, 0, link));
    if (status == ERROR_SUCCESS) {
        print_certificate(added);
    }
    (void)CertFreeCertificateContext(added);
    (void)CertCloseStore(store, 0);
    return status;
}

/* The link has the key's unique name, so that the certificate keeps its version of the key after a rotation. */
static LONG link_key(const wchar_t *name, DWORD flags) {
    static BYTE encoded[MAX_CERTIFICATE_BYTES];
    wchar_t unique[PATH_LENGTH];
    NCRYPT_KEY_HANDLE key = 0;
    DWORD size = 0;
    CRYPT_KEY_PROV_INFO link = {.pwszContainerName = unique, .pwszProvName = KSP_NAME, .dwFlags = flags};
    LONG status = ksp->OpenKey(provider, &key, name, 0, flags);
    if (status == ERROR_SUCCESS) {
        status = ksp->GetKeyProperty(provider, key, NCRYPT_UNIQUE_NAME_PROPERTY, (BYTE *)unique, sizeof unique, &size, 0);
        status = status == ERROR_SUCCESS ? ksp->GetKeyProperty(provider, key, NCRYPT_CERTIFICATE_PROPERTY, encoded, sizeof encoded, &size, 0) : status;
        (void)ksp->FreeKey(provider, key);
    }
    status = status == ERROR_SUCCESS ? add_certificate(encoded, size, &link) : status;
    if (status == ERROR_SUCCESS) {
        print(STD_OUTPUT_HANDLE, "  (key %s)\n", utf8(name));
    }
    return status;
}

static void link_certificates(bool for_this_user, const wchar_t *only) {
    DWORD flags = for_this_user ? 0 : NCRYPT_MACHINE_KEY_FLAG;
    void *state = NULL;
    unsigned linked = 0, skipped = 0;
    bool has_failed = false;
    open_provider();
    (void)log_in(); /* without a login, the list would include public keys that have no private key */
    if (only != NULL) {
        has_failed = !succeeded(link_key(only, flags), "link the key ", only);
        linked = !has_failed;
    }
    for (NCryptKeyName *name; only == NULL && (name = next_key(&state)) != NULL; (void)ksp->FreeBuffer(name)) {
        LONG status = link_key(name->pszName, flags);
        linked += status == ERROR_SUCCESS;
        skipped += status == NTE_NOT_FOUND;
        has_failed |= status != NTE_NOT_FOUND && !succeeded(status, "link the key ", name->pszName);
    }
    if (skipped > 0) {
        print(STD_OUTPUT_HANDLE, "Keys without a certificate on the token: %u\n", skipped);
    }
    print(STD_OUTPUT_HANDLE, "Certificates linked into %s\\My: %u\n", for_this_user ? "CurrentUser" : "LocalMachine", linked);
    finish(has_failed);
}

int wmain(int count, wchar_t **arguments) {
    const wchar_t *command = count > 1 ? arguments[1] : L"";
    const wchar_t *key = NULL;
    bool for_this_user = false, is_valid = true;
    for (int i = 1; i < count; i++) {
        if (wcscmp(arguments[i], L"--help") == 0 || wcscmp(arguments[i], L"-h") == 0 || wcscmp(arguments[i], L"/?") == 0) {
            print(STD_OUTPUT_HANDLE, "%s", USAGE);
            return 0;
        }
        if (i > 1 && wcscmp(arguments[i], L"--user") == 0) {
            for_this_user = true;
        } else if (i > 1) {
            is_valid &= key == NULL && wcsncmp(arguments[i], L"--", 2) != 0;
            key = arguments[i];
        }
    }
    if (count == 2 && wcscmp(command, L"register") == 0) {
        register_provider();
    } else if (count == 2 && wcscmp(command, L"unregister") == 0) {
        unregister_provider();
    } else if (count == 2 && wcscmp(command, L"test") == 0) {
        test();
    } else if (count == 2 && wcscmp(command, L"set-pin") == 0) {
        set_pin();
    } else if (is_valid && wcscmp(command, L"link") == 0) {
        link_certificates(for_this_user, key);
    } else {
        print(STD_ERROR_HANDLE, "%s%s", count > 1 ? "craton-cng: unknown command, or arguments that it does not take\n\n" : "", USAGE);
        return 2;
    }
    finish(0);
}
