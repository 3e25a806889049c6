package dev.tasuki.slack.run;

import dev.tasuki.protocol.notice.PageRequest;
import dev.tasuki.protocol.notice.Paged;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * What a run's messages need beside the run.
 *
 * @param mentions who is called by name
 * @param pages id of a run → address of its page in the Temporal Web UI
 * @param pager wakes the groups behind those who have not acted
 */
public record MessageContext(
    Mentions mentions, UnaryOperator<String> pages, Function<PageRequest, Paged> pager) {}
