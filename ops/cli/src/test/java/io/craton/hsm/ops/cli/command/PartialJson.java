package io.craton.hsm.ops.cli.command;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.craton.hsm.ops.api.ApiJson;
import java.io.UncheckedIOException;
import java.util.List;

/** Builds records of the API from the few fields that a test needs. Absent lists are empty. */
public final class PartialJson {
    private static final JsonMapper JSON = ApiJson.builder()
            .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES)
            .withConfigOverride(List.class, it -> it.setSetterInfo(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY)))
            .build();

    private PartialJson() {}

    public static <R> R read(Class<R> type, String json) {
        try {
            return JSON.readValue(json, type);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
