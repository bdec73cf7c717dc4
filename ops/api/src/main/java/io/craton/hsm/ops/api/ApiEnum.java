package io.craton.hsm.ops.api;

/** An enum of the administration API. JSON has its constants in lower case with hyphens, such as {@code signed-in}. */
public interface ApiEnum {
    String name();

    /** The constant as JSON has it. */
    default String text() {
        return ApiJson.text(name());
    }
}
