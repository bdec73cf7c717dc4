package io.craton.hsm.testrun;

import io.craton.hsm.testrun.TestClass.Cluster;

/** The parts of {@code bin/test --long}, numbered from 1. Every class is in exactly one. */
enum Part {
    IN_PROCESS,
    SHARED_CLUSTER,
    FAULTS,
    OWN_CLUSTERS_A_TO_K,
    OWN_CLUSTERS_L_TO_Z,
    PACKAGES;

    static Part of(TestClass test) {
        if (test.module().endsWith("ops/packaging")) {
            return PACKAGES;
        }
        if (test.cluster() == Cluster.EXCLUSIVE || test.name().contains(".chaos.")) {
            return FAULTS;
        }
        if (test.cluster() == Cluster.OWN) {
            return test.simpleName().charAt(0) <= 'K' ? OWN_CLUSTERS_A_TO_K : OWN_CLUSTERS_L_TO_Z;
        }
        return test.module().endsWith("ops/system-tests") ? SHARED_CLUSTER : IN_PROCESS;
    }
}
