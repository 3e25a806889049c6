package dev.tasuki.runbook.iam;

import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.aws.operation.AwsService;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.catalogue.aws.operation.SdkJars;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import java.nio.file.Path;
import java.util.List;

/** Finds the jars of the AWS SDK that a runbook needs and that have been deleted. */
public final class MissingJars {
  private final SdkJars jars;
  private final List<AwsService> missing;

  public MissingJars(SdkJars jars) {
    this.jars = jars;
    this.missing = jars.missing().stream().map(AwsServices::of).toList();
  }

  /** Also for its probes, undos, guards and children. */
  public List<Path> neededBy(CheckedRunbook runbook) {
    if (missing.isEmpty()) {
      return List.of();
    }
    List<WrittenCall> calls = AccountCalls.anywhere(runbook.pin(), runbook.catalogue());
    return missing.stream()
        .filter(service -> calls.stream().anyMatch(call -> reaches(call, service)))
        .map(service -> jars.ofService(service.name()))
        .toList();
  }

  /** Warnings, not errors: the worker that runs it may have other jars than this machine. */
  public List<Problem> warnings(CheckedRunbook runbook) {
    return neededBy(runbook).stream()
        .map(jar ->
            Problem.warning(
                    RunbookError.TOOL_MISSING,
                    Place.ofFile(runbook.source().file()),
                    Text.of("jar.missing", jar))
                .withHint(Text.of("jar.missing.hint")))
        .toList();
  }

  /** A typed action names its services only by the permissions that it needs. */
  private static boolean reaches(WrittenCall call, AwsService service) {
    if (call.facts().action().equals("aws.call")) {
      return service.name().equals(call.inputs().get("service"));
    }
    return call.facts().permissions().stream()
        .anyMatch(needed -> needed instanceof Permission.Iam iam && serves(service, iam.action()));
  }

  /** Neptune and DocumentDB share the prefix of RDS, and many of its operations. */
  private static boolean serves(AwsService service, String action) {
    String[] parts = action.split(":", 2);
    return AwsServices.find(parts[0])
        .filter(named -> named.findOperation(parts[1]).isPresent())
        .map(service::equals)
        .orElseGet(() ->
            service.metadata().iamPrefix().equals(parts[0])
                && service.findOperation(parts[1]).isPresent());
  }
}
