package dev.tasuki.starter.console.inbox;

import dev.tasuki.starter.console.PagePaths;
import dev.tasuki.starter.console.PageReply;
import dev.tasuki.starter.console.Visit;
import dev.tasuki.starter.failure.FixStarts;
import jakarta.inject.Singleton;

/** Handles a click on a fix button, from any page. */
@Singleton
public final class FixClicks {
  private final FixStarts fixes;

  FixClicks(FixStarts fixes) {
    this.fixes = fixes;
  }

  /** Leads to the run of the fix, or to its form if it cannot start without a confirmed plan. */
  public PageReply answer(Visit visit) {
    String run = visit.form().get("of");
    int offer = visit.form().number("offer");
    FixStarts.FixStart start = fixes.start(visit.person(), run, offer);
    return start
        .started()
        .map(it -> new PageReply.Moved(PagePaths.run(it.id()), ""))
        .orElseGet(() ->
            new PageReply.Moved(
                PagePaths.offer(start.request().runbook(), run, offer),
                visit.words().text("web.fix.needs-plan")));
  }
}
