package dev.tasuki.slack.run;

import dev.tasuki.protocol.notice.PageRequest;
import dev.tasuki.protocol.notice.Paged;
import dev.tasuki.runs.view.RunView;
import java.util.function.Function;

/**
 * The dependencies for building a run's messages.
 *
 * @param mentions chooses the users to mention
 * @param pages gives the URL of a run's page
 * @param pager pages the escalation groups when nobody has acted
 */
public record MessageContext(
    Mentions mentions, Function<RunView, String> pages, Function<PageRequest, Paged> pager) {}
