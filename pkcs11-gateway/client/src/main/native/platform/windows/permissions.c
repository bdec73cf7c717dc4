/*
 * Every user may create files and directories in %ProgramData%, and read those of others. So a file is trusted only if an
 * administrator or the process's user owns it and its directory, and no group of all users can change either.
 */
#include <string.h>
#include <windows.h>

#include <aclapi.h>

#include "file.h"
#include "wide.h"

#define READING (FILE_READ_DATA | GENERIC_READ | GENERIC_ALL)
/* For a directory, the first two add files and subdirectories. */
#define CHANGING (FILE_WRITE_DATA | FILE_APPEND_DATA | FILE_DELETE_CHILD | DELETE | WRITE_DAC | WRITE_OWNER | GENERIC_WRITE | GENERIC_ALL)

struct access {
    bool has_trusted_owner;
    ACCESS_MASK of_all_users;
};

/* Domain Users, Domain Guests or Domain Computers: S-1-5-21-DOMAIN-513 to 515. */
static bool is_whole_domain(PSID sid) {
    if (*GetSidSubAuthorityCount(sid) != 5 || *GetSidSubAuthority(sid, 0) != SECURITY_NT_NON_UNIQUE) {
        return false;
    }
    DWORD group = *GetSidSubAuthority(sid, 4);
    return group >= DOMAIN_GROUP_RID_USERS && group <= DOMAIN_GROUP_RID_COMPUTERS;
}

static bool is_broad_group(PSID sid) {
    static const WELL_KNOWN_SID_TYPE groups[] = {WinWorldSid, WinAuthenticatedUserSid, WinBuiltinUsersSid, WinBuiltinGuestsSid, WinAnonymousSid,
        WinInteractiveSid, WinRemoteLogonIdSid, WinNetworkSid, WinLocalSid, WinConsoleLogonSid, WinServiceSid, WinBatchSid, WinThisOrganizationSid};
    for (size_t i = 0; i < ARRAYSIZE(groups); i++) {
        if (IsWellKnownSid(sid, groups[i])) {
            return true;
        }
    }
    return is_whole_domain(sid);
}

static bool is_this_user(PSID sid) {
    union {
        TOKEN_USER token;
        BYTE room[sizeof(TOKEN_USER) + SECURITY_MAX_SID_SIZE];
    } user;
    DWORD size;
    HANDLE token;
    if (!OpenProcessToken(GetCurrentProcess(), TOKEN_QUERY, &token)) {
        return false;
    }
    bool is_same = GetTokenInformation(token, TokenUser, &user, sizeof user, &size) && EqualSid(sid, user.token.User.Sid);
    (void)CloseHandle(token);
    return is_same;
}

/* Entries that deny access are ignored, which errs on the safe side. Without a list, everyone has all rights. */
static ACCESS_MASK access_of_all_users(ACL *list) {
    ACCESS_MASK mask = list == NULL ? GENERIC_ALL : 0;
    for (DWORD i = 0; list != NULL && i < list->AceCount; i++) {
        ACCESS_ALLOWED_ACE *entry;
        if (!GetAce(list, i, (void **)&entry)) {
            return GENERIC_ALL;
        }
        bool allows = entry->Header.AceType == ACCESS_ALLOWED_ACE_TYPE || entry->Header.AceType == ACCESS_ALLOWED_CALLBACK_ACE_TYPE;
        if (allows && (entry->Header.AceFlags & INHERIT_ONLY_ACE) == 0 && is_broad_group(&entry->SidStart)) {
            mask |= entry->Mask;
        }
    }
    return mask;
}

static DWORD read_access(const char *path, struct access *access) {
    wchar_t wide[CH_PATH_BYTES];
    PSID owner = NULL;
    ACL *list = NULL;
    PSECURITY_DESCRIPTOR descriptor = NULL;
    DWORD error = ch_to_wide(path, wide, ARRAYSIZE(wide))
        ? GetNamedSecurityInfoW(wide, SE_FILE_OBJECT, OWNER_SECURITY_INFORMATION | DACL_SECURITY_INFORMATION, &owner, NULL, &list, NULL, &descriptor)
        : ERROR_INVALID_NAME;
    if (error == ERROR_SUCCESS) {
        access->has_trusted_owner = owner != NULL && (IsWellKnownSid(owner, WinBuiltinAdministratorsSid) || IsWellKnownSid(owner, WinLocalSystemSid) || is_this_user(owner));
        access->of_all_users = access_of_all_users(list);
        (void)LocalFree(descriptor);
    }
    return error;
}

const char *ch_file_exposure(const char *path, enum ch_file_use use) {
    char parent[CH_PATH_BYTES];
    struct access file, directory;
    if (!ch_path_resolve(path, parent)) {
        return "the path is invalid";
    }
    strrchr(parent, CH_PATH_SEPARATOR)[1] = '\0';
    DWORD error = read_access(parent, &directory);
    error = error == ERROR_SUCCESS ? read_access(path, &file) : error;
    if (error != ERROR_SUCCESS) {
        return error == ERROR_FILE_NOT_FOUND || error == ERROR_PATH_NOT_FOUND ? "it does not exist" : "this user may not read it or its directory";
    }
    if (!file.has_trusted_owner || !directory.has_trusted_owner) {
        return "another user owns it or its directory; as an administrator, delete the directory and create it again";
    }
    if (((file.of_all_users | directory.of_all_users) & CHANGING) != 0) {
        return "a group such as Users may change it or its directory; create the directory again, as the installation guide says";
    }
    return use == CH_FILE_SECRET && (file.of_all_users & READING) != 0 ? "a group such as Users may read it; copy it into a directory that only its users can read" : NULL;
}
