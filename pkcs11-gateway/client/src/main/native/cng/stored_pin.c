#include "stored_pin.h"

#include <errno.h>
#include <string.h>
#include <windows.h>

#include <aclapi.h>
#include <wincrypt.h>

#include "bytes.h"
#include "log.h"
#include "wide.h"

/* DPAPI adds about 250 bytes. */
#define MAX_FILE_BYTES 2048

/* Keeps the provider from sending another program's secret as a PIN. */
static BYTE purpose_text[] = "Craton HSM user PIN";
static DATA_BLOB purpose = {sizeof purpose_text, purpose_text};

static bool decrypt(DATA_BLOB *sealed, struct pin *pin) {
    DATA_BLOB plain;
    if (!CryptUnprotectData(sealed, NULL, &purpose, NULL, NULL, CRYPTPROTECT_UI_FORBIDDEN, &plain)) {
        return false;
    }
    bool fits = plain.cbData > 0 && plain.cbData <= MAX_PIN_BYTES;
    if (fits) {
        memcpy(pin->text, plain.pbData, plain.cbData);
        pin->text[plain.cbData] = '\0';
    }
    ch_wipe(plain.pbData, plain.cbData);
    (void)LocalFree(plain.pbData);
    return fits;
}

bool stored_pin_read(const struct ch_config *config, struct pin *pin) {
    const char *path = config->cng_pin_file;
    BYTE content[MAX_FILE_BYTES];
    FILE *file = ch_file_open(path);
    if (file == NULL) {
        if (errno != ENOENT) {
            ch_warn(config, "%s: %s", path, ch_error_text(errno));
        }
        return false;
    }
    DATA_BLOB sealed = {(DWORD)fread(content, 1, sizeof content, file), content};
    (void)fclose(file);
    if (!ch_check_permissions(config, path, CH_FILE_SECRET)) {
        return false;
    }
    bool is_read = decrypt(&sealed, pin);
    if (!is_read) {
        ch_warn(config, "%s is damaged, or was written on another machine; run craton-cng set-pin", path);
    }
    return is_read;
}

static DWORD write_new(const wchar_t *path, PSECURITY_DESCRIPTOR permissions, const DATA_BLOB *content) {
    SECURITY_ATTRIBUTES attributes = {sizeof attributes, permissions, FALSE};
    DWORD written;
    (void)DeleteFileW(path); /* left by an interrupted attempt */
    HANDLE file = CreateFileW(path, GENERIC_WRITE, 0, &attributes, CREATE_NEW, FILE_ATTRIBUTE_NORMAL, NULL);
    if (file == INVALID_HANDLE_VALUE) {
        return GetLastError();
    }
    DWORD error = WriteFile(file, content->pbData, content->cbData, &written, NULL) && FlushFileBuffers(file) ? ERROR_SUCCESS : GetLastError();
    (void)CloseHandle(file);
    return error;
}

unsigned long stored_pin_write(const struct ch_config *config, const struct pin *pin) {
    wchar_t key[CH_FILE_BYTES], path[CH_FILE_BYTES], temporary[CH_FILE_BYTES + 4];
    PSECURITY_DESCRIPTOR permissions = NULL;
    DATA_BLOB plain = {(DWORD)strlen(pin->text), (BYTE *)pin->text}, sealed = {0};
    if (!ch_to_wide(config->tls_private_key, key, ARRAYSIZE(key)) || !ch_to_wide(config->cng_pin_file, path, ARRAYSIZE(path))) {
        return ERROR_INVALID_NAME;
    }
    wcscat(wcscpy(temporary, path), L".new");
    DWORD error = GetNamedSecurityInfoW(key, SE_FILE_OBJECT, DACL_SECURITY_INFORMATION, NULL, NULL, NULL, NULL, &permissions);
    DWORD flags = CRYPTPROTECT_UI_FORBIDDEN | CRYPTPROTECT_LOCAL_MACHINE;
    if (error == ERROR_SUCCESS) {
        error = CryptProtectData(&plain, NULL, &purpose, NULL, NULL, flags, &sealed) ? write_new(temporary, permissions, &sealed) : GetLastError();
    }
    if (error == ERROR_SUCCESS && !MoveFileExW(temporary, path, MOVEFILE_REPLACE_EXISTING | MOVEFILE_WRITE_THROUGH)) {
        error = GetLastError();
    }
    if (error != ERROR_SUCCESS) {
        (void)DeleteFileW(temporary);
    }
    (void)LocalFree(sealed.pbData);
    (void)LocalFree(permissions);
    return error;
}
