package io.craton.hsm.ops.setup.kubernetes;

/** What is known about the volume of a pod. */
sealed interface Volume {
    /** @param id a random value, which is deleted before a node first uses the volume */
    record Empty(String id) implements Volume {}

    /** It belongs to a cluster. */
    record Used() implements Volume {}

    /** Its pod does not answer. */
    record Unknown() implements Volume {}
}
