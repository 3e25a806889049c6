package dev.tasuki.protocol.api.failure;

import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.protocol.api.StartRequest;
import java.util.Optional;

/**
 * {@code POST /api/v1/runs/ID/fixes/NUMBER}.
 *
 * @param request the same start, as {@code POST /api/v1/plans} and {@code /runs} take it
 * @param started absent if nothing was started, since the plan has to be confirmed first
 */
public record FixAnswer(StartRequest request, Optional<StartAnswer> started) {}
