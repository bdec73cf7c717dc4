package io.craton.hsm.ops.cluster.pkcs11;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.PublicKey;
import java.security.Security;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.spec.ECGenParameterSpec;
import java.util.Arrays;
import java.util.Collections;
import javax.crypto.Cipher;
import javax.crypto.KeyAgreement;
import javax.crypto.KeyGenerator;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/**
 * An application that uses the token through the JDK's PKCS#11 provider. Tests run it on every available JDK, so it
 * uses only Java 17 and no project classes. Arguments: provider configuration, PIN file, alias of a key with a
 * certificate chain. Prints one line per operation.
 */
final class SunPkcs11Program {
    private static final byte[] DATA = "what is signed".getBytes(StandardCharsets.UTF_8);
    private static final int GCM_TAG_BITS = 128;
    private static final int TLS_TIMEOUT_MILLIS = 20_000;

    private final Provider provider;

    private SunPkcs11Program(Provider provider) {
        this.provider = provider;
    }

    public static void main(String[] arguments) throws GeneralSecurityException, IOException {
        Provider provider = Security.getProvider("SunPKCS11").configure(arguments[0]);
        char[] pin = Files.readString(Path.of(arguments[1])).toCharArray();
        KeyStore keyStore = KeyStore.getInstance("PKCS11", provider);
        keyStore.load(null, pin);
        SunPkcs11Program program = new SunPkcs11Program(provider);
        program.useStoredKey(keyStore, arguments[2]);
        program.signWithNewKey("EC", "SHA256withECDSA");
        program.signWithNewKey("RSA", "SHA256withRSA");
        program.encryptAndDecrypt();
        program.authenticate();
        program.agree();
        program.talkTls(keyStore, arguments[2]);
    }

    private void useStoredKey(KeyStore keyStore, String alias) throws GeneralSecurityException {
        System.out.println("aliases " + Collections.list(keyStore.aliases()));
        Certificate[] chain = keyStore.getCertificateChain(alias);
        System.out.println("chain of " + alias + ": " + chain.length);
        for (int i = 0; i + 1 < chain.length; i++) {
            chain[i].verify(chain[i + 1].getPublicKey());
        }
        PrivateKey key = (PrivateKey) keyStore.getKey(alias, null);
        sign(alias, key, chain[0].getPublicKey(), "SHA256withECDSA");
    }

    private void signWithNewKey(String algorithm, String signature) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm, provider);
        if (algorithm.equals("EC")) {
            generator.initialize(new ECGenParameterSpec("secp256r1"));
        } else {
            generator.initialize(2048);
        }
        KeyPair pair = generator.generateKeyPair();
        sign("a new " + algorithm + " key", pair.getPrivate(), pair.getPublic(), signature);
    }

    /** Signs on the token, and verifies both on the token and in software. */
    private void sign(String what, PrivateKey privateKey, PublicKey publicKey, String algorithm)
            throws GeneralSecurityException {
        Signature signer = Signature.getInstance(algorithm, provider);
        signer.initSign(privateKey);
        signer.update(DATA);
        byte[] signature = signer.sign();
        String elsewhere = algorithm.endsWith("RSA") ? "SunRsaSign" : "SunEC";
        for (Provider verifying : new Provider[] {provider, Security.getProvider(elsewhere)}) {
            Signature verifier = Signature.getInstance(algorithm, verifying);
            verifier.initVerify(publicKey);
            verifier.update(DATA);
            if (!verifier.verify(signature)) {
                throw new GeneralSecurityException(verifying.getName() + " does not verify " + algorithm);
            }
        }
        System.out.println("signed with " + what);
    }

    private void encryptAndDecrypt() throws GeneralSecurityException {
        KeyGenerator generator = KeyGenerator.getInstance("AES", provider);
        generator.init(256);
        SecretKey key = generator.generateKey();
        byte[] iv = new byte[12];
        Arrays.fill(iv, (byte) 7);
        byte[] sealed = gcm(Cipher.ENCRYPT_MODE, key, iv, DATA);
        if (!Arrays.equals(DATA, gcm(Cipher.DECRYPT_MODE, key, iv, sealed))) {
            throw new GeneralSecurityException("AES-GCM gave another text back");
        }
        System.out.println("encrypted and decrypted with AES-GCM");
    }

    private void authenticate() throws GeneralSecurityException {
        SecretKey key = new SecretKeySpec(DATA, "HmacSHA256");
        Mac mac = Mac.getInstance("HmacSHA256", provider);
        mac.init(key); // the provider imports it into the token
        Mac elsewhere = Mac.getInstance("HmacSHA256", "SunJCE");
        elsewhere.init(key);
        if (!Arrays.equals(mac.doFinal(DATA), elsewhere.doFinal(DATA))) {
            throw new GeneralSecurityException("HMAC gave another code than SunJCE");
        }
        System.out.println("authenticated with HMAC");
    }

    /** A key agreement with one side on the token and the other in the JDK. */
    private void agree() throws GeneralSecurityException {
        ECGenParameterSpec curve = new ECGenParameterSpec("secp256r1");
        KeyPairGenerator onToken = KeyPairGenerator.getInstance("EC", provider);
        KeyPairGenerator outside = KeyPairGenerator.getInstance("EC", "SunEC");
        onToken.initialize(curve);
        outside.initialize(curve);
        KeyPair ours = onToken.generateKeyPair();
        KeyPair theirs = outside.generateKeyPair();
        byte[] one = secret(KeyAgreement.getInstance("ECDH", provider), ours, theirs);
        byte[] other = secret(KeyAgreement.getInstance("ECDH", "SunEC"), theirs, ours);
        if (!Arrays.equals(one, other)) {
            throw new GeneralSecurityException("the two sides do not agree");
        }
        System.out.println("agreed with ECDH");
    }

    private static byte[] secret(KeyAgreement agreement, KeyPair own, KeyPair peer) throws GeneralSecurityException {
        agreement.init(own.getPrivate());
        agreement.doPhase(peer.getPublic(), true);
        return agreement.generateSecret();
    }

    /** A TLS server whose key is on the token, and a client that trusts its certificate. */
    private void talkTls(KeyStore keyStore, String alias) throws GeneralSecurityException, IOException {
        Security.addProvider(provider); // TLS searches the installed providers for one that accepts the key
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(keyStore, null);
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        Certificate[] chain = keyStore.getCertificateChain(alias);
        trusted.setCertificateEntry("authority", chain[chain.length - 1]);
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        SSLContext server = SSLContext.getInstance("TLSv1.3");
        server.init(keys.getKeyManagers(), null, null);
        SSLContext client = SSLContext.getInstance("TLSv1.3");
        client.init(null, trust.getTrustManagers(), null);
        try (SSLServerSocket listener = (SSLServerSocket)
                        server.getServerSocketFactory().createServerSocket(0, 1, InetAddress.getLoopbackAddress());
                SSLSocket socket = (SSLSocket) client.getSocketFactory()
                        .createSocket(InetAddress.getLoopbackAddress(), listener.getLocalPort())) {
            Thread serving = new Thread(() -> answerOnce(listener), "tls-server");
            serving.setDaemon(true);
            serving.start();
            socket.setSoTimeout(TLS_TIMEOUT_MILLIS);
            int heard = socket.getInputStream().read();
            System.out.println("heard " + heard + " over " + socket.getSession().getProtocol());
        }
    }

    private static void answerOnce(SSLServerSocket listener) {
        try (SSLSocket socket = (SSLSocket) listener.accept()) {
            socket.getOutputStream().write(42);
        } catch (IOException e) {
            System.out.println("the TLS server failed: " + e);
        }
    }

    private byte[] gcm(int mode, SecretKey key, byte[] iv, byte[] input) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding", provider);
        cipher.init(mode, key, new GCMParameterSpec(GCM_TAG_BITS, iv));
        cipher.updateAAD(DATA);
        return cipher.doFinal(input);
    }
}
