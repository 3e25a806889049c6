package dev.tasuki.protocol.activity;

import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.SignedAs;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Asks a worker which accounts are in organizational units, each given by its path or its id. */
@SignedAs("UnitsRequest")
public record UnitsRequest(Target organization, List<String> units, Instant at) {
  public static final String ACTIVITY = "tasuki.units";

  /** The request under the starter's signature. */
  public record Call(Signed<UnitsRequest> request) {}

  /**
   * An active account.
   *
   * @param unit as the request names it
   * @param parent the id of that unit, or of the one below it that holds the account
   */
  public record Member(String unit, String parent, String id) {}

  /** The accounts, or else why they are not known. */
  public record Listed(List<Member> members, Optional<Text> failure) {}
}
