package io.craton.hsm.actors.access;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ApplicationTrafficTest {
    private final ApplicationTraffic traffic = new ApplicationTraffic();

    @Test
    void listsTheBusiestApplicationFirst() {
        traffic.denied("quiet");
        traffic.meter("busy").calls.add(5);

        assertThat(traffic.counts())
                .containsExactly(new ApplicationCounts("busy", 5, 0, 0, 0), new ApplicationCounts("quiet", 1, 1, 0, 0));
    }

    @Test
    void keepsABoundedNumberOfNames() {
        for (int i = 0; i < ApplicationTraffic.MAX_APPLICATIONS; i++) {
            traffic.denied("application " + i);
        }
        assertThat(traffic.counts()).hasSize(ApplicationTraffic.MAX_APPLICATIONS);

        traffic.denied("one more");

        assertThat(traffic.counts())
                .hasSizeLessThanOrEqualTo(ApplicationTraffic.MAX_APPLICATIONS)
                .extracting(ApplicationCounts::name)
                .contains("one more");
    }
}
