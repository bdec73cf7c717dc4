package io.craton.hsm.formats.file;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigSyntax;

/** Parses the configuration of a node. */
public final class Hocon {
    private Hocon() {}

    /**
     * Returns the settings, whose substitutions are not yet resolved.
     *
     * @param origin the name of the file in error messages
     * @throws ConfigException with the line of a syntax error. The parser's own message would quote the text, which
     *     may be a secret that was named by mistake
     */
    public static Config parse(String text, String origin) {
        try {
            return ConfigFactory.parseString(
                    text,
                    ConfigParseOptions.defaults()
                            .setSyntax(ConfigSyntax.CONF)
                            .setOriginDescription(origin)
                            .appendIncluder(new IncludeRefusal()));
        } catch (ConfigException.Parse | ConfigException.BadPath e) {
            throw new ConfigException.Generic(
                    (e.origin() == null ? origin : e.origin().description())
                            + ": invalid syntax; expected KEY = VALUE, matching brackets, and quotes around a value with"
                            + " characters such as : @ $ ?");
        }
    }
}
