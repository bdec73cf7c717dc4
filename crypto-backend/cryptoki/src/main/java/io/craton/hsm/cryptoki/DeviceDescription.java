package io.craton.hsm.cryptoki;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** A device's token and its mechanisms by their standard numbers, corrected by its profile. */
public record DeviceDescription(DeviceToken token, DeviceProfile profile, Map<Long, MechanismInfo> mechanisms) {
    /** A {@code CK_MECHANISM_INFO}. Both sizes are 0 if they are unknown. */
    public record MechanismInfo(long minKeySize, long maxKeySize, long flags) {}

    /** What operators see of the device. */
    public String inWords() {
        return token.model() + ", serial number " + token.serialNumber()
                + (profile.isExperimental() ? ", experimental profile " + profile.word() : "");
    }

    void write(MessageWriter out) {
        token.write(out);
        out.text(profile.word()).number(mechanisms.size());
        mechanisms.forEach((type, info) ->
                out.number(type).number(info.minKeySize).number(info.maxKeySize).number(info.flags));
    }

    static DeviceDescription read(MessageReader in) throws Pkcs11Exception {
        DeviceToken token = DeviceToken.read(in);
        DeviceProfile profile = DeviceProfile.named(in.text()).orElse(DeviceProfile.GENERIC);
        Map<Long, MechanismInfo> mechanisms = new TreeMap<>();
        for (int i = in.count(); i > 0; i--) {
            mechanisms.put(in.number(), new MechanismInfo(in.number(), in.number(), in.number()));
        }
        return new DeviceDescription(token, profile, Collections.unmodifiableMap(mechanisms));
    }
}
