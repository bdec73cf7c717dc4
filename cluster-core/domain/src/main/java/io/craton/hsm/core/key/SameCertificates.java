package io.craton.hsm.core.key;

import io.craton.hsm.core.fault.Reason;
import io.craton.hsm.core.id.ObjectHandle;
import java.util.List;
import java.util.Optional;

/** The selected version has the certificates that the request has compared its new ones with. */
public record SameCertificates(List<ObjectHandle> handles) implements Precondition {
    public static SameCertificates as(Key.Version version) {
        return new SameCertificates(
                version.certificates().stream().map(Key.Part::handle).toList());
    }

    @Override
    public Optional<Reason.WithFault> refusal(Key key) {
        return equals(as(key.selectedVersion())) ? Optional.empty() : Optional.of(KeyRefusal.CERTIFICATE_REPLACED);
    }
}
