package dev.tasuki.protocol.api;

import dev.tasuki.incidents.model.IncidentOpening;

/**
 * Body of {@code POST /api/v1/incidents}.
 *
 * @param clickId the same one sent twice opens one incident
 */
public record OpenIncidentRequest(IncidentOpening opening, String clickId) {}
