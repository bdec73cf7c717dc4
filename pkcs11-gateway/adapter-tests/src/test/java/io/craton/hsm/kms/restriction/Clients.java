package io.craton.hsm.kms.restriction;

import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.Rates;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.kmip.KmipClient;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.aws.AwsClient;
import io.craton.hsm.kms.azure.AzureClient;
import io.craton.hsm.kms.rpc.NativeClient;
import io.craton.hsm.kms.vault.VaultClient;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;

/** One application with all rights, and one operator, with a client for each interface. */
record Clients(
        KmsFixture fixture,
        NativeKeys nativeApi,
        VaultKeys vault,
        AwsKeys aws,
        AzureKeys azure,
        KmipKeys kmip,
        Pkcs11Keys pkcs11,
        OperatorKeys operator) {
    static Clients of(KmsFixture fixture, String name) {
        return of(
                fixture,
                name,
                "slot=0 keys=all allow=use,export,create,destroy,lifecycle",
                "slot=0 keys=all allow=use");
    }

    /** @param useGrant for Vault's uses of keys, which would create a missing key if they could */
    static Clients of(KmsFixture fixture, String name, String grant, String useGrant) {
        String credential = fixture.application(name, grant);
        OperatorKeys operator = new OperatorKeys(fixture, name + "-operator");
        AccessPolicy policy = new AccessPolicy(List.of(Grant.parse(grant)), Rates.UNLIMITED);
        return new Clients(
                fixture,
                new NativeKeys(new NativeClient(fixture, NativeClient.Encoding.REST, credential, KmsFixture.TOKEN)),
                new VaultKeys(
                        new VaultClient(fixture, credential),
                        new VaultClient(fixture, fixture.application(name + "-user", useGrant))),
                new AwsKeys(new AwsClient(fixture, name)),
                new AzureKeys(new AzureClient(fixture, credential, "demo.example.org")),
                new KmipKeys(KmipClient.of(fixture, credential), operator),
                new Pkcs11Keys(
                        new LoggedInSession(fixture, new Peer.Named(name, "test"), Principal.application(name, policy)),
                        operator),
                operator);
    }

    /** The cluster time, moved by this many days. */
    Instant days(int fromNow) {
        return fixture.access().time().instant().plus(Duration.ofDays(fromNow));
    }

    LocalDate date(int fromNow) {
        return LocalDate.ofInstant(days(fromNow), ZoneOffset.UTC);
    }

    void passDays(int number) {
        fixture.node().clockOffset(Duration.between(Instant.now(), days(number)));
    }

    KeyClient through(KeyClient.Interface chosen) {
        return switch (chosen) {
            case NATIVE -> nativeApi;
            case VAULT -> vault;
            case AWS -> aws;
            case XKS -> aws.xks();
            case AZURE -> azure;
            case EKM -> azure.ekm();
            case KMIP -> kmip;
            case PKCS11 -> pkcs11;
            case OPERATOR -> operator;
        };
    }
}
