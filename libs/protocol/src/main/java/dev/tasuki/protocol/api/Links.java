package dev.tasuki.protocol.api;

import java.util.Optional;

/**
 * Where to look at a run.
 *
 * @param temporal its page in Temporal's Web UI; empty for an embedded Temporal without the console
 * @param console its page in the console, if that is on
 */
public record Links(String temporal, String api, Optional<String> console) {}
