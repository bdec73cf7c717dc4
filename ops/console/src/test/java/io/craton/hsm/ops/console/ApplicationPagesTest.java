package io.craton.hsm.ops.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.ops.console.page.Form;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ApplicationPagesTest {
    private static Grant grant(String form) {
        try (Form fields = Form.read(form.getBytes(StandardCharsets.UTF_8)).orElseThrow()) {
            return Grant.parse(ApplicationPages.grant(fields));
        }
    }

    @Test
    void buildsAGrantFromTheChosenKindOfKeys() {
        assertThat(grant("slot=1&keys=all&label=x&allow[]=use&allow[]=so").text())
                .isEqualTo("slot=1 keys=all allow=use,so");
        assertThat(grant("slot=0&keys=all&allow[]=use&only[]=sign&only[]=verify&allow[]=export")
                        .text())
                .isEqualTo("slot=0 keys=all allow=sign,verify,export");
        assertThat(grant("slot=0&keys=id&id=0a&allow[]=create").text()).isEqualTo("slot=0 id=0a allow=create");
        assertThat(grant("slot=0&keys=attribute&attribute=key-type&value=ec&allow[]=use")
                        .text())
                .isEqualTo("slot=0 key-type=ec allow=use");
    }

    @Test
    void buildsAJwtCredentialFromOneClaimOnEachLine() {
        byte[] fields =
                "kind=jwt&jwt=ci&claims=sub%3Drepo:shop*%0D%0A%0D%0A+ref%3Dmain+".getBytes(StandardCharsets.UTF_8);
        try (Form form = Form.read(fields).orElseThrow()) {
            assertThat(Credential.parse(ApplicationPages.credential(form)))
                    .isEqualTo(new Credential.Jwt("ci", Map.of("sub", "repo:shop*", "ref", "main")));
        }
    }

    @Test
    void aLabelCannotAddFieldsToTheGrant() {
        assertThat(grant("slot=0&keys=label&label=a%22+sign%3D%22true&allow[]=use")
                        .keys())
                .singleElement()
                .satisfies(condition -> assertThat(condition.text()).isEqualTo("a\" sign=\"true"));
    }
}
