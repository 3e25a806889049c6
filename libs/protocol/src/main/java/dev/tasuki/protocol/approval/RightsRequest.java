package dev.tasuki.protocol.approval;

import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.SignedAs;
import dev.tasuki.runs.start.Target;
import java.util.List;

/** Asks a worker which rights a runbook lacks on a target. The starter signs it. */
@SignedAs("RightsRequest")
public record RightsRequest(Target target, PinnedRunbook runbook, ClusterRoles roles) {
  public static final String ACTIVITY = "tasuki.rights";

  /** The input of the activity. */
  public record Sent(Signed<RightsRequest> signed) {}

  /** One sentence for each identity that lacks something, or could not be asked. */
  public record Lacking(List<String> sentences) {}
}
