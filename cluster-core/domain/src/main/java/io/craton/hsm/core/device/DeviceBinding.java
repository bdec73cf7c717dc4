package io.craton.hsm.core.device;

import java.util.regex.Pattern;

/** The device that keeps the keys of a token, by its name in the configuration files. */
public record DeviceBinding(String name, Arrangement arrangement) {
    public static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]{1,64}");

    public DeviceBinding {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("not the name of a device");
        }
    }
}
