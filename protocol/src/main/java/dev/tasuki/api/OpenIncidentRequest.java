package dev.tasuki.api;

import dev.tasuki.incident.IncidentOpening;

/**
 * Body of {@code POST /api/v1/incidents}.
 *
 * @param clickId the same one sent twice opens one incident
 */
public record OpenIncidentRequest(IncidentOpening opening, String clickId) {}
