package dev.tasuki.activities.aws.action.iam;

import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.catalogue.aws.ContainPrincipal;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** An IAM user or role, and the inline policy that contains it for one incident. */
final class ContainedPrincipal {
  private final boolean role;
  private final String name;
  private final String policy;
  private final boolean contained;
  private final List<String> others;

  ContainedPrincipal(String arn, String incident, AwsStep step) {
    role = arn.contains(":role/");
    name = arn.substring(arn.lastIndexOf('/') + 1);
    policy = "tasuki-contain-" + incident;
    // IAM takes only the name, which a principal of another account or path may have too.
    String found = step.read(request("Get%s")).text(role ? "role.arn" : "user.arn");
    if (!found.equals(arn)) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID, Text.of("principal.other", found, arn));
    }
    List<String> names =
        new ArrayList<>(step.readAll(request("List%sPolicies")).texts("policyNames"));
    contained = names.remove(policy);
    names.addAll(
        step.readAll(request("ListAttached%sPolicies")).texts("attachedPolicies.policyName"));
    others = names.stream().sorted().toList();
  }

  boolean role() {
    return role;
  }

  String policy() {
    return policy;
  }

  boolean contained() {
    return contained;
  }

  /** Names of its other policies, sorted. */
  List<String> others() {
    return others;
  }

  Map<String, Object> facts() {
    return Map.of(ContainPrincipal.POLICIES, others);
  }

  /** The request to Get, Put or Delete the policy. */
  AwsCall onPolicy(String verb) {
    return request(verb + "%sPolicy").with("policyName", policy);
  }

  private AwsCall request(String operation) {
    return AwsCall.of(
        "iam",
        operation.replace("%s", role ? "Role" : "User"),
        Map.of(role ? "roleName" : "userName", name));
  }
}
