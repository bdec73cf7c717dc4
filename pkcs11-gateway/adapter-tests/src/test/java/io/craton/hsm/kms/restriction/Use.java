package io.craton.hsm.kms.restriction;

import io.craton.hsm.core.key.KeyProperties;

/** What a restriction can stop. */
enum Use {
    ENCRYPT("encrypt", Subject.AES),
    DECRYPT("decrypt", Subject.AES),
    CBC("encrypt with CBC", Subject.AES),
    EXPORT("export", Subject.AES),
    SIGN("sign", Subject.EC),
    VERIFY("verify", Subject.EC),
    READ("read a secret", Subject.SECRET),
    ROTATE("rotate", Subject.AES),
    DESTROY("destroy", Subject.AES);

    enum Subject {
        AES,
        EC,
        SECRET;

        /** Creates one that allows every use. */
        void create(Clients clients, String name) {
            switch (this) {
                case AES -> clients.pkcs11().create(name);
                case EC -> clients.operator().generate(name, "ec-p-256", KeyProperties.DEFAULT);
                case SECRET -> clients.vault().post("data/" + name, "'data':{'value':'one'}");
            }
        }
    }

    final String words;
    final Subject subject;

    Use(String words, Subject subject) {
        this.words = words;
        this.subject = subject;
    }

    boolean changesKey() {
        return this == ROTATE || this == DESTROY;
    }

    /**
     * Makes the ciphertext or signature that this use needs, and returns the call.
     *
     * @param version the one that encrypts; {@link KeyClient#CURRENT} to name none
     */
    Runnable prepare(KeyClient client, String name, int version) {
        return switch (this) {
            case ENCRYPT ->
                version == KeyClient.CURRENT ? () -> client.encrypt(name) : () -> client.encrypt(name, version);
            case DECRYPT -> checking(client.encrypt(name), name);
            case CBC -> () -> client.encryptWithCbc(name);
            case EXPORT -> () -> client.export(name);
            case SIGN -> () -> client.sign(name);
            case VERIFY -> checking(client.sign(name), name);
            case READ -> () -> client.read(name);
            case ROTATE -> () -> client.rotate(name);
            case DESTROY -> () -> client.destroy(name);
        };
    }

    private static Runnable checking(KeyClient.Output output, String name) {
        return () -> output.check(name);
    }
}
