package dev.tasuki.protocol.api;

import dev.tasuki.incidents.model.IncidentCommand;

/**
 * Body of {@code POST /api/v1/incidents/ID/commands}.
 *
 * @param clickId the same one sent twice counts once
 */
public record IncidentRequest(IncidentCommand command, String clickId) {}
