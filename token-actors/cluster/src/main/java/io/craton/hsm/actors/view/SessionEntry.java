package io.craton.hsm.actors.view;

import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.SessionHandle;

/** An open session and its application. */
public record SessionEntry(SessionHandle session, ApplicationId application, boolean readWrite) {}
