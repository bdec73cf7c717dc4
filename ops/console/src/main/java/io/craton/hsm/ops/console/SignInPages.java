package io.craton.hsm.ops.console;

import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.totp.TotpEnrolment;
import io.craton.hsm.ops.console.page.Page;
import io.craton.hsm.ops.console.page.PageWriter;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The sign-in pages. Thread-safe. */
final class SignInPages {
    private static final int GROUP_CHARS = 4;

    private final PageWriter writer;

    SignInPages(PageWriter writer) {
        this.writer = writer;
    }

    /**
     * The sign-in methods offered to a browser.
     *
     * @param certificate the operator identified by the browser's client certificate
     * @param certificateRefused whether the browser presented a certificate that was rejected
     */
    record Methods(
            List<String> passwords, List<String> openId, Optional<Operator> certificate, boolean certificateRefused) {}

    /** @param problem the error message after a failed attempt */
    Page methods(Methods methods, String formToken, Optional<String> problem) {
        return page(
                "sign-in.jte",
                problem,
                Map.of(
                        "passwords", methods.passwords(),
                        "openId", methods.openId(),
                        "certificate", methods.certificate(),
                        "certificateRefused", methods.certificateRefused(),
                        "formToken", formToken));
    }

    /** @param enrolling whether this is the first code from an app that was set up on the previous page */
    Page code(String formToken, boolean enrolling, Optional<String> problem) {
        return page("sign-in-code.jte", problem, Map.of("formToken", formToken, "enrolling", enrolling));
    }

    Page enrolment(TotpEnrolment enrolment, String formToken) {
        return page(
                "sign-in-enrolment.jte",
                Optional.empty(),
                Map.of("svg", enrolment.svg(), "secret", grouped(enrolment.secret()), "formToken", formToken));
    }

    /**
     * A page that redirects the browser by itself. After an HTTP redirect that started at another site, the browser
     * would not send its new {@code SameSite=Strict} cookies.
     */
    Page redirect(URI where, String title, String words) {
        return page(
                "redirect.jte", Optional.empty(), Map.of("where", where.toString(), "title", title, "words", words));
    }

    private Page page(String template, Optional<String> problem, Map<String, Object> values) {
        return new Page(
                problem.isPresent() ? 403 : 200,
                writer.standalone(template, PageWriter.with(values, Map.of("problem", problem))));
    }

    private static String grouped(String secret) {
        return secret.replaceAll("(.{" + GROUP_CHARS + "})(?=.)", "$1 ");
    }
}
