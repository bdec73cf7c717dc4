package io.craton.hsm.keys.lifecycle;

import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyCreation;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.NameRules;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.keys.token.ObjectCreator;
import io.craton.hsm.keys.token.TokenAccess;
import java.util.List;
import java.util.function.Function;

/** Generates or imports the first version of a key. The token refuses a name or ID that another key has. */
public record KeyCreator(TokenAccess token) {

    public Key generate(String name, KeySpec spec, KeyProperties properties, KeyCreation creation) {
        return generate(name, spec, properties, creation, token::explained);
    }

    Key generate(
            String name,
            KeySpec spec,
            KeyProperties properties,
            KeyCreation creation,
            TokenAccess.Explanation explanation) {
        NameRules.check(name);
        Function<ObjectClass, Template> part = it -> Template.of(spec.template(name, properties, it));
        return spec.type().isSecret()
                ? token.createKey(
                        name,
                        creation,
                        new HsmRequest.GenerateKey(
                                token.asUser(), spec.mechanism(), part.apply(ObjectClass.SECRET_KEY)),
                        explanation)
                : token.createKey(
                        name,
                        creation,
                        new HsmRequest.GenerateKeyPair(
                                token.asUser(),
                                spec.mechanism(),
                                part.apply(ObjectClass.PUBLIC_KEY),
                                part.apply(ObjectClass.PRIVATE_KEY)),
                        explanation);
    }

    public Key importKey(String name, SuppliedKey material, KeyProperties properties, KeyCreation creation) {
        NameRules.check(name);
        List<Template> parts = material.parts(token, it -> properties.attributes(name, it, material.type()));
        return new ObjectCreator(token).createKey(name, creation, parts);
    }
}
