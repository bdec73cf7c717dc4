package io.craton.hsm.ops;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;

/** The programs that {@code bin/test --full} installs from conda-forge. {@code bin/lib/programs.sh} pins their versions. */
public enum CondaProgram {
    AWS("awscli", "aws"),
    VAULT("vault", "vault"),
    SOPS("go-sops", "sops"),
    COSIGN("cosign", "cosign"),
    OPENTOFU("opentofu", "tofu"),
    KUBE_APISERVER("kubernetes-server", "kube-apiserver"),
    KUBECTL("kubernetes-client", "kubectl"),
    KUBE_CONTROLLER_MANAGER("kubernetes-server", "kube-controller-manager"),
    HELM("kubernetes-helm", "helm"),
    OLD_GLIBC_LOADER("sysroot_linux-64", "../x86_64-conda-linux-gnu/sysroot/lib64/ld-2.28.so"),
    ETCD("etcd", "etcd"),
    ETCDCTL("etcd", "etcdctl"),
    MONGOD("mongodb", "mongod"),
    GRPCURL("grpcurl", "grpcurl"),
    GO("go-nocgo", "go"),
    WINDOWS_KEYTOOL("openjdk", "../Library/lib/jvm/bin/keytool.exe");

    private final String condaPackage;
    private final String command;

    CondaProgram(String condaPackage, String command) {
        this.condaPackage = condaPackage;
        this.command = command;
    }

    /** The executable file. Skips the test if the program is not installed. */
    public Path path() {
        String cache = System.getenv("CRATON_PROGRAM_CACHE");
        String advice = command + " is not installed: install micromamba, and run bin/test --full";
        assumeTrue(cache != null, advice);
        Path program = Path.of(cache, condaPackage, "bin", command).normalize();
        assumeTrue(Files.isRegularFile(program), advice);
        return program;
    }
}
