package dev.tasuki.starter.console.standing;

import dev.tasuki.protocol.api.StandingView;
import dev.tasuki.protocol.command.UserCommand;
import dev.tasuki.starter.console.PageWords;
import dev.tasuki.starter.console.form.ActionForm;
import dev.tasuki.starter.console.form.Input;
import dev.tasuki.starter.standing.StandingApprovals;
import java.util.ArrayList;
import java.util.List;

/** The page of a standing approval. */
public record StandingScreen(StandingView view) {
  /**
   * The page of all of them, with the runbooks and targets for which the reader may ask for one.
   */
  public record Listing(List<StandingView> approvals, List<StandingApprovals.Place> places) {}

  public List<ActionForm> actions(PageWords words) {
    Input reason = Input.area("reason", words.text("web.reason"));
    List<ActionForm> forms = new ArrayList<>();
    if (view.mayGrant()) {
      forms.add(
          ActionForm.of(UserCommand.GRANT_STANDING, words.text("web.standing.grant"))
              .primary()
              .saying(words.text("standing.about.grant"))
              .carrying("revision", view.revision())
              .carrying("digest", view.digest())
              .asking(reason.optional()));
    }
    if (view.mayRevoke()) {
      forms.add(
          ActionForm.of(UserCommand.REVOKE_STANDING, words.text("web.standing.revoke"))
              .danger()
              .saying(words.text("standing.about.revoke"))
              .asking(reason));
    }
    return forms;
  }
}
