package io.craton.hsm.ops.packaging;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;

/**
 * Runs the commands of the operators' pages with the installed packages, on a system without Java. The tests of the
 * source tree check what the commands do; this one finds what the packages lack.
 */
@Timeout(1_200)
abstract class PackagedPages {
    private static final String PROLOGUE = """
        export HOME=$(mktemp -d) CRATON_HOME=/root/demo
        cd $HOME
        eval "$(craton-hsm demo env)"
        trap 'echo "Failed: $BASH_COMMAND"' ERR
        exec 2>&1
        """;

    private static RootFileSystem system;

    @BeforeAll
    static void install() {
        system = RootFileSystem.named("operator").with("openssl").start();
        system.install(Packages.deb("node-deb"), Packages.deb("admin-deb"));
        system.run("/usr/lib/craton-hsm-admin/bin/create-cache").succeeds();
        run("craton-hsm demo --nodes 1");
    }

    @AfterAll
    static void remove() {
        if (system != null) {
            system.close();
        }
    }

    /** Runs a script in a new directory until a command fails, and returns the output. */
    static String run(String script) {
        Result result = system.run("bash", "-ec", PROLOGUE + script);
        System.out.println(result.out());
        return result.succeeds().out();
    }

    static String page(String name) {
        return "docs/operate/" + name + ".md";
    }
}
