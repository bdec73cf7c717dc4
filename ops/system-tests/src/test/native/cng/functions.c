/* The provider's functions with valid arguments. openssl.sh writes the input files, and verifies the signatures. */
#include "cng.h"

static DWORD number_of(NCRYPT_KEY_HANDLE key, const wchar_t *property) {
    DWORD value = ~0UL, size;
    OK(GetKeyProperty, provider, key, property, (BYTE *)&value, sizeof value, &size, 0);
    return value;
}

static bool has_text(NCRYPT_KEY_HANDLE key, const wchar_t *property, const wchar_t *wanted) {
    wchar_t text[1024] = L"";
    DWORD size = 0;
    OK(GetKeyProperty, provider, key, property, (BYTE *)text, sizeof text, &size, 0);
    return size == (wcslen(wanted) + 1) * sizeof *text && wcscmp(text, wanted) == 0;
}

static LONG set_number(NCRYPT_KEY_HANDLE key, const wchar_t *property, DWORD value) {
    return ksp->SetKeyProperty(provider, key, property, (BYTE *)&value, sizeof value, NCRYPT_PERSIST_FLAG);
}

static LONG import(const wchar_t *type, struct bytes blob, const wchar_t *name, DWORD flags, NCRYPT_KEY_HANDLE *key) {
    NCryptBuffer named = {name == NULL ? 0 : (ULONG)((wcslen(name) + 1) * sizeof *name), NCRYPTBUFFER_PKCS_KEY_NAME, (void *)name};
    NCryptBufferDesc parameters = {NCRYPTBUFFER_VERSION, 1, &named};
    return ksp->ImportKey(provider, 0, type, name == NULL ? NULL : &parameters, key, FROM(blob), flags);
}

static NCRYPT_KEY_HANDLE imported(const wchar_t *type, struct bytes blob, const wchar_t *name) {
    NCRYPT_KEY_HANDLE key = 0;
    expect(import(type, blob, name, 0, &key), ERROR_SUCCESS, __FILE__, __LINE__, "ImportKey");
    return key;
}

static BCRYPT_ALG_HANDLE in_windows(const wchar_t *algorithm) {
    BCRYPT_ALG_HANDLE handle = NULL;
    HOLDS(BCryptOpenAlgorithmProvider(&handle, algorithm, NULL, 0) == 0);
    return handle;
}

static bool windows_accepts(const wchar_t *algorithm, struct bytes blob, void *padding, DWORD hash_size, struct bytes signature, DWORD flags) {
    BCRYPT_KEY_HANDLE key = NULL;
    const wchar_t *type = wcscmp(algorithm, L"RSA") == 0 ? BCRYPT_RSAPUBLIC_BLOB : BCRYPT_ECCPUBLIC_BLOB;
    HOLDS(BCryptImportKeyPair(in_windows(algorithm), NULL, type, &key, FROM(blob), 0) == 0);
    return BCryptVerifySignature(key, padding, hash, hash_size, FROM(signature), flags) == 0;
}

/* Also checks that the provider verifies the signature, and no changed one. */
static struct bytes signed_into(const char *file, NCRYPT_KEY_HANDLE key, void *padding, DWORD hash_size, DWORD flags) {
    struct bytes signature = {0};
    OK(SignHash, provider, key, padding, hash, hash_size, INTO(signature), flags);
    HOLDS(signature.size == number_of(key, BCRYPT_SIGNATURE_LENGTH));
    write_file(file, &signature);
    NCRYPT_KEY_HANDLE public_key = imported(BCRYPT_PUBLIC_KEY_BLOB, public_blob(key), NULL);
    OK(VerifySignature, provider, public_key, padding, hash, hash_size, FROM(signature), flags);
    signature.data[9] ^= 1;
    IS(NTE_BAD_SIGNATURE, VerifySignature, provider, key, padding, hash, hash_size, FROM(signature), flags);
    signature.data[9] ^= 1;
    OK(FreeKey, provider, public_key);
    return signature;
}

/* The calls of certreq for a new request, and then those of signtool. */
static void creates_an_rsa_key_and_signs(void) {
    NCRYPT_KEY_HANDLE key = 0;
    OK(CreatePersistedKey, provider, &key, L"RSA", L"rsa", AT_SIGNATURE, NCRYPT_MACHINE_KEY_FLAG);
    HOLDS(set_number(key, NCRYPT_LENGTH_PROPERTY, 1024) == NTE_NOT_SUPPORTED && set_number(key, NCRYPT_LENGTH_PROPERTY, 3072) == ERROR_SUCCESS);
    HOLDS(set_number(key, NCRYPT_EXPORT_POLICY_PROPERTY, NCRYPT_ALLOW_EXPORT_FLAG) == NTE_NOT_SUPPORTED && set_number(key, NCRYPT_EXPORT_POLICY_PROPERTY, 0) == ERROR_SUCCESS);
    OK(SetKeyProperty, provider, key, NCRYPT_WINDOW_HANDLE_PROPERTY, (BYTE *)&(HWND){NULL}, sizeof(HWND), 0);
    OK(FinalizeKey, provider, key, 0);
    HOLDS(number_of(key, NCRYPT_KEY_TYPE_PROPERTY) == NCRYPT_MACHINE_KEY_FLAG && set_number(key, NCRYPT_LENGTH_PROPERTY, 2048) == NTE_BAD_KEY_STATE);
    OK(FreeKey, provider, key);

    key = open_key(L"rsa");
    HOLDS(has_text(key, NCRYPT_NAME_PROPERTY, L"rsa") && has_text(key, NCRYPT_ALGORITHM_PROPERTY, L"RSA") && has_text(key, NCRYPT_ALGORITHM_GROUP_PROPERTY, L"RSA"));
    HOLDS(number_of(key, NCRYPT_LENGTH_PROPERTY) == 3072 && number_of(key, NCRYPT_BLOCK_LENGTH_PROPERTY) == 384 && number_of(key, NCRYPT_EXPORT_POLICY_PROPERTY) == 0);
    HOLDS(number_of(key, NCRYPT_KEY_USAGE_PROPERTY) == NCRYPT_ALLOW_SIGNING_FLAG && number_of(key, NCRYPT_IMPL_TYPE_PROPERTY) == NCRYPT_IMPL_SOFTWARE_FLAG);
    BCRYPT_PKCS1_PADDING_INFO sha256 = {L"SHA256"}, sha384 = {L"SHA384"}, sha512 = {L"SHA512"};
    BCRYPT_PSS_PADDING_INFO pss = {L"SHA256", 32};
    struct bytes blob = public_blob(key), result;
    HOLDS(windows_accepts(L"RSA", blob, &sha256, 32, signed_into("rsa.sha256", key, &sha256, 32, BCRYPT_PAD_PKCS1), BCRYPT_PAD_PKCS1));
    HOLDS(windows_accepts(L"RSA", blob, &sha384, 48, signed_into("rsa.sha384", key, &sha384, 48, BCRYPT_PAD_PKCS1), BCRYPT_PAD_PKCS1));
    HOLDS(windows_accepts(L"RSA", blob, &sha512, 64, signed_into("rsa.sha512", key, &sha512, 64, BCRYPT_PAD_PKCS1), BCRYPT_PAD_PKCS1));
    HOLDS(windows_accepts(L"RSA", blob, &pss, 32, signed_into("rsa.pss", key, &pss, 32, BCRYPT_PAD_PSS), BCRYPT_PAD_PSS));
    HOLDS(!windows_accepts(L"RSA", blob, &sha256, 32, read_file("rsa.pss"), BCRYPT_PAD_PKCS1));
    IS(NTE_PERM, Decrypt, provider, key, blob.data, 384, NULL, INTO(result), NCRYPT_PAD_PKCS1_FLAG);
    IS(NTE_NOT_SUPPORTED, ExportKey, provider, key, 0, BCRYPT_RSAFULLPRIVATE_BLOB, NULL, INTO(result), 0);
    OK(FreeKey, provider, key);
}

/* The BCrypt of wine has no P-521, so only OpenSSL verifies that. */
static void signs_with_each_curve(void) {
    static const struct { const wchar_t *algorithm, *name; const char *file; DWORD bits, hash_size; } curves[] = {
        {L"ECDSA_P256", L"p256", "p256.ecdsa", 256, 32}, {L"ECDSA_P384", L"p384", "p384.ecdsa", 384, 48}, {L"ECDSA_P521", L"p521", "p521.ecdsa", 521, 64}};
    for (size_t i = 0; i < ARRAYSIZE(curves); i++) {
        OK(FreeKey, provider, generate(curves[i].algorithm, curves[i].name, 0));
        NCRYPT_KEY_HANDLE key = open_key(curves[i].name);
        HOLDS(has_text(key, NCRYPT_ALGORITHM_PROPERTY, curves[i].algorithm) && number_of(key, NCRYPT_LENGTH_PROPERTY) == curves[i].bits);
        struct bytes signature = signed_into(curves[i].file, key, NULL, curves[i].hash_size, 0);
        HOLDS(curves[i].bits == 521 || windows_accepts(curves[i].algorithm, public_blob(key), NULL, curves[i].hash_size, signature, 0));
        OK(FreeKey, provider, key);
    }
}

static void decrypts_what_openssl_encrypted(void) {
    NCRYPT_KEY_HANDLE key = imported(NCRYPT_PKCS8_PRIVATE_KEY_BLOB, read_file("rsa.p8"), L"imported");
    BCRYPT_OAEP_PADDING_INFO oaep = {L"SHA256", (BYTE *)"label", 5}, other_label = {L"SHA256", NULL, 0};
    struct bytes message = read_file("message"), sealed = read_file("message.oaep"), plain = {0};
    OK(Decrypt, provider, key, FROM(sealed), &oaep, INTO(plain), NCRYPT_PAD_OAEP_FLAG);
    HOLDS(are_equal(plain, message));
    IS(NTE_BAD_DATA, Decrypt, provider, key, FROM(sealed), &other_label, INTO(plain), NCRYPT_PAD_OAEP_FLAG);
    IS(NTE_BUFFER_TOO_SMALL, Decrypt, provider, key, FROM(sealed), &oaep, plain.data, message.size - 1, &plain.size, NCRYPT_PAD_OAEP_FLAG);
    HOLDS(plain.size == message.size);
    sealed = read_file("message.pkcs1");
    OK(Decrypt, provider, key, FROM(sealed), NULL, INTO(plain), NCRYPT_PAD_PKCS1_FLAG);
    HOLDS(are_equal(plain, message));
    OK(Encrypt, provider, key, FROM(message), &oaep, INTO(sealed), NCRYPT_PAD_OAEP_FLAG);
    write_file("encrypted.oaep", &sealed);

    struct bytes certificate = read_file("rsa.der"), stored = {0};
    IS(NTE_NOT_FOUND, GetKeyProperty, provider, key, NCRYPT_CERTIFICATE_PROPERTY, INTO(stored), 0);
    OK(SetKeyProperty, provider, key, NCRYPT_CERTIFICATE_PROPERTY, FROM(certificate), 0);
    OK(SetKeyProperty, provider, key, NCRYPT_CERTIFICATE_PROPERTY, FROM(certificate), 0);
    OK(GetKeyProperty, provider, key, NCRYPT_CERTIFICATE_PROPERTY, INTO(stored), 0);
    HOLDS(are_equal(stored, certificate));
    NCRYPT_KEY_HANDLE other = open_key(L"rsa");
    IS(NTE_BAD_PUBLIC_KEY, SetKeyProperty, provider, other, NCRYPT_CERTIFICATE_PROPERTY, FROM(certificate), 0);
    OK(FreeKey, provider, other);
    OK(DeleteKey, provider, key, 0);
}

static void decrypts_the_longest_message_that_it_encrypts(void) {
    BCRYPT_OAEP_PADDING_INFO oaep = {L"SHA256", NULL, 0};
    const struct { void *info; DWORD flag, longest; } paddings[] = {{NULL, NCRYPT_PAD_PKCS1_FLAG, 245}, {&oaep, NCRYPT_PAD_OAEP_FLAG, 190}};
    NCRYPT_KEY_HANDLE key = imported(NCRYPT_PKCS8_PRIVATE_KEY_BLOB, read_file("rsa.p8"), L"longest");
    for (size_t i = 0; i < ARRAYSIZE(paddings); i++) {
        struct bytes message = {.size = paddings[i].longest}, sealed = {0}, plain = {0};
        memset(message.data, 0xff, sizeof message.data);
        OK(Encrypt, provider, key, FROM(message), paddings[i].info, INTO(sealed), paddings[i].flag);
        OK(Decrypt, provider, key, FROM(sealed), paddings[i].info, INTO(plain), paddings[i].flag);
        HOLDS(are_equal(plain, message));
        message.size++;
        IS(NTE_BAD_DATA, Encrypt, provider, key, FROM(message), paddings[i].info, INTO(sealed), paddings[i].flag);
    }
    OK(DeleteKey, provider, key, 0);
}

static void imports_the_blobs_of_windows(void) {
    static const struct { const wchar_t *algorithm, *type; ULONG bits; } blobs[] = {
        {L"RSA", BCRYPT_RSAFULLPRIVATE_BLOB, 2048}, {L"RSA", BCRYPT_RSAPRIVATE_BLOB, 2048}, {L"ECDSA_P256", BCRYPT_ECCPRIVATE_BLOB, 256}};
    for (size_t i = 0; i < ARRAYSIZE(blobs); i++) {
        BCRYPT_KEY_HANDLE original = NULL;
        NCRYPT_KEY_HANDLE key = 0;
        struct bytes blob = {0}, signature = {0};
        bool is_rsa = blobs[i].bits == 2048;
        HOLDS(BCryptGenerateKeyPair(in_windows(blobs[i].algorithm), &original, blobs[i].bits, 0) == 0 && BCryptFinalizeKeyPair(original, 0) == 0);
        HOLDS(BCryptExportKey(original, NULL, blobs[i].type, INTO(blob), 0) == 0);
        key = imported(blobs[i].type, blob, L"blob");
        HOLDS(sign(key, &signature) == ERROR_SUCCESS);
        HOLDS(BCryptVerifySignature(original, is_rsa ? &(BCRYPT_PKCS1_PADDING_INFO){L"SHA256"} : NULL, hash, 32, FROM(signature), is_rsa ? BCRYPT_PAD_PKCS1 : 0) == 0);
        struct bytes public_key = public_blob(key);
        OK(DeleteKey, provider, key, 0);

        /* As .NET imports a key under a name. */
        OK(CreatePersistedKey, provider, &key, blobs[i].algorithm, L"blob", 0, 0);
        OK(SetKeyProperty, provider, key, blobs[i].type, FROM(blob), 0);
        OK(FinalizeKey, provider, key, 0);
        HOLDS(are_equal(public_blob(key), public_key));
        OK(DeleteKey, provider, key, 0);

        blob.data[40] ^= 2; /* in the public key */
        HOLDS(import(blobs[i].type, blob, L"blob", 0, &key) == NTE_BAD_DATA);
        IS(NTE_BAD_KEYSET, OpenKey, provider, &key, L"blob", 0, 0);
    }
}

static void agrees_on_the_secret_of_openssl(void) {
    NCRYPT_KEY_HANDLE own = 0, peer = imported(NCRYPT_PKCS8_PRIVATE_KEY_BLOB, read_file("peer.p8"), NULL);
    NCRYPT_SECRET_HANDLE secret = 0;
    HOLDS(import(NCRYPT_PKCS8_PRIVATE_KEY_BLOB, read_file("ec.p8"), L"ecdh", NCRYPT_DO_NOT_FINALIZE_FLAG, &own) == ERROR_SUCCESS);
    HOLDS(set_number(own, NCRYPT_KEY_USAGE_PROPERTY, NCRYPT_ALLOW_ALL_USAGES) == ERROR_SUCCESS);
    OK(FinalizeKey, provider, own, 0);
    HOLDS(has_text(own, NCRYPT_ALGORITHM_PROPERTY, L"ECDH_P384"));
    IS(NTE_PERM, SecretAgreement, provider, peer, own, &secret, 0); /* it may only sign */
    NCRYPT_KEY_HANDLE point = imported(BCRYPT_ECCPUBLIC_BLOB, public_blob(peer), NULL);
    OK(SecretAgreement, provider, own, point, &secret, 0);

    struct bytes derived = {0}, expected = read_file("secret");
    OK(DeriveKey, provider, secret, L"TRUNCATE", NULL, INTO(derived), 0);
    for (DWORD i = 0; i < expected.size; i++) {
        HOLDS(derived.size == expected.size && derived.data[i] == expected.data[expected.size - 1 - i]);
    }
    NCryptBuffer buffers[] = {{4, KDF_SECRET_APPEND, "tail"}, {sizeof L"SHA256", KDF_HASH_ALGORITHM, L"SHA256"}, {4, KDF_SECRET_PREPEND, "head"}, {3, KDF_HMAC_KEY, "key"}};
    NCryptBufferDesc parameters = {NCRYPTBUFFER_VERSION, ARRAYSIZE(buffers), buffers};
    OK(DeriveKey, provider, secret, BCRYPT_KDF_HASH, &parameters, INTO(derived), 0);
    HOLDS(are_equal(derived, read_file("secret.hash")));
    OK(DeriveKey, provider, secret, BCRYPT_KDF_HMAC, &parameters, INTO(derived), 0);
    HOLDS(are_equal(derived, read_file("secret.hmac")));
    IS(NTE_NOT_SUPPORTED, DeriveKey, provider, secret, BCRYPT_KDF_TLS_PRF, &parameters, INTO(derived), 0);
    OK(FreeSecret, provider, secret);

    NCRYPT_KEY_HANDLE ephemeral = generate(L"ECDH_P521", NULL, 0);
    IS(NTE_BAD_ALGID, SecretAgreement, provider, ephemeral, point, &secret, 0);
    OK(SecretAgreement, provider, ephemeral, ephemeral, &secret, 0);
    OK(FreeSecret, provider, secret);
    OK(FreeKey, provider, ephemeral);
    OK(FreeKey, provider, point);
    OK(FreeKey, provider, peer);
    OK(DeleteKey, provider, own, 0);
}

static unsigned times_listed(const wchar_t *name, const wchar_t *algorithm) {
    NCryptKeyName *listed;
    void *state = NULL;
    unsigned count = 0;
    LONG status;
    while ((status = ksp->EnumKeys(provider, NULL, &listed, &state, 0)) == ERROR_SUCCESS) {
        count += wcscmp(listed->pszName, name) == 0 && wcscmp(listed->pszAlgid, algorithm) == 0;
        OK(FreeBuffer, listed);
    }
    HOLDS(status == NTE_NO_MORE_ITEMS);
    OK(FreeBuffer, state);
    return count;
}

static void gives_each_name_one_key(void) {
    static const wchar_t name[] = L"Schl\u00fcssel \u4e00";
    NCRYPT_KEY_HANDLE first = generate(L"ECDSA_P256", name, 0), second = 0;
    struct bytes signature, unique = {0};
    OK(CreatePersistedKey, provider, &second, L"ECDH_P256", name, 0, 0);
    IS(NTE_EXISTS, FinalizeKey, provider, second, 0);
    OK(FreeKey, provider, second);
    OK(GetKeyProperty, provider, first, NCRYPT_UNIQUE_NAME_PROPERTY, INTO(unique), 0);
    OK(FreeKey, provider, open_key((wchar_t *)unique.data));
    HOLDS(times_listed(name, L"ECDSA_P256") == 1);

    second = generate(L"ECDH_P256", name, NCRYPT_OVERWRITE_KEY_FLAG);
    HOLDS(times_listed(name, L"ECDSA_P256") == 0 && times_listed(name, L"ECDH_P256") == 1);
    HOLDS(sign(first, &signature) == NTE_BAD_KEYSET && sign(second, &signature) == ERROR_SUCCESS);
    OK(FreeKey, provider, first);
    IS(NTE_BAD_KEYSET, OpenKey, provider, &first, (wchar_t *)unique.data, 0, 0);
    OK(DeleteKey, provider, second, 0);
    IS(NTE_INVALID_HANDLE, FreeKey, provider, second);
    IS(NTE_BAD_KEYSET, OpenKey, provider, &second, name, 0, 0);
}

static DWORD WINAPI sign_often(void *key) {
    struct bytes signature;
    LONG status = ERROR_SUCCESS;
    for (unsigned i = 0; i < 25 && status == ERROR_SUCCESS; i++) {
        status = sign((NCRYPT_KEY_HANDLE)key, &signature);
    }
    return (DWORD)status;
}

static void shares_a_handle_between_threads(void) {
    HANDLE threads[8];
    NCRYPT_KEY_HANDLE key = open_key(L"p256");
    for (size_t i = 0; i < ARRAYSIZE(threads); i++) {
        threads[i] = CreateThread(NULL, 0, sign_often, (void *)key, 0, NULL);
    }
    for (size_t i = 0; i < ARRAYSIZE(threads); i++) {
        DWORD status = 1;
        HOLDS(WaitForSingleObject(threads[i], 60000) == WAIT_OBJECT_0 && GetExitCodeThread(threads[i], &status) && status == ERROR_SUCCESS);
    }
    OK(FreeKey, provider, key);
}

static void lists_its_algorithms(void) {
    NCryptAlgorithmName *list = NULL;
    DWORD count = 0;
    OK(EnumAlgorithms, provider, NCRYPT_SECRET_AGREEMENT_OPERATION, &count, &list, 0);
    HOLDS(count == 3 && wcscmp(list[0].pszName, L"ECDH_P256") == 0 && list[0].dwClass == NCRYPT_SECRET_AGREEMENT_INTERFACE);
    OK(FreeBuffer, list);
    OK(EnumAlgorithms, provider, 0, &count, &list, 0);
    HOLDS(count == 7);
    OK(IsAlgSupported, provider, list[count - 1].pszName, 0);
    OK(FreeBuffer, list);
    IS(NTE_NOT_SUPPORTED, IsAlgSupported, provider, L"DSA", 0);
}

/* The calls of CngKey.Create for a key without a name, with all usages. */
static void serves_dotnet(void) {
    NCRYPT_KEY_HANDLE key = 0;
    struct bytes read;
    OK(CreatePersistedKey, provider, &key, L"ECDSA_P256", NULL, 0, 0);
    OK(SetKeyProperty, provider, key, NCRYPT_KEY_USAGE_PROPERTY, (BYTE *)&(DWORD){NCRYPT_ALLOW_ALL_USAGES}, sizeof(DWORD), NCRYPT_PERSIST_FLAG);
    OK(FinalizeKey, provider, key, 0);
    IS(NTE_NOT_FOUND, GetKeyProperty, provider, key, L"CLR IsEphemeral", INTO(read), NCRYPT_PERSIST_ONLY_FLAG);
    OK(SetKeyProperty, provider, key, L"CLR IsEphemeral", &(BYTE){1}, 1, NCRYPT_PERSIST_ONLY_FLAG);
    OK(GetKeyProperty, provider, key, L"CLR IsEphemeral", INTO(read), NCRYPT_PERSIST_ONLY_FLAG);
    HOLDS(read.size == 1 && read.data[0] == 1);
    OK(GetKeyProperty, provider, key, NCRYPT_ALGORITHM_PROPERTY, INTO(read), 0);
    HOLDS(wcscmp((wchar_t *)read.data, L"ECDSA_P256") == 0);
    OK(FreeKey, provider, key);
}

/* Wine has one account, so a file that is missing stands for one that the account may not read. */
static void admits_only_callers_that_can_read_the_tls_key(void) {
    const wchar_t *file = L"C:\\ProgramData\\Craton\\client.key", *hidden = L"C:\\ProgramData\\Craton\\hidden.key";
    NCRYPT_KEY_HANDLE key = 0;
    HOLDS(ImpersonateSelf(SecurityImpersonation));
    OK(FreeKey, provider, open_key(L"p256"));
    HOLDS(MoveFileW(file, hidden));
    IS(NTE_PERM, OpenKey, provider, &key, L"p256", 0, 0);
    OK(CreatePersistedKey, provider, &key, L"ECDSA_P256", NULL, 0, 0);
    IS(NTE_PERM, FinalizeKey, provider, key, 0);
    HOLDS(MoveFileW(hidden, file) && RevertToSelf());
    OK(FreeKey, provider, key);
}

void test_functions(void) {
    HOLDS(set_pin(0, pin) == ERROR_SUCCESS);
    lists_its_algorithms();
    creates_an_rsa_key_and_signs();
    signs_with_each_curve();
    decrypts_what_openssl_encrypted();
    decrypts_the_longest_message_that_it_encrypts();
    imports_the_blobs_of_windows();
    agrees_on_the_secret_of_openssl();
    gives_each_name_one_key();
    shares_a_handle_between_threads();
    serves_dotnet();
    admits_only_callers_that_can_read_the_tls_key();
}
