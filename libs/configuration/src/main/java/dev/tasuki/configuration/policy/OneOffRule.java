package dev.tasuki.configuration.policy;

import dev.tasuki.catalogue.aws.CallAws;
import dev.tasuki.configuration.binding.SortedMaps;
import dev.tasuki.runs.signed.Person;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One rule of {@code policy.one-off}: who may propose which steps on which targets, and who
 * approves them.
 *
 * @param who groups with {@code @}, members, and API clients or agents as {@code api:NAME}
 * @param targets names of clusters and accounts, or {@code none}
 * @param actions names, or their beginnings followed by a star
 * @param operations of {@code aws.call}, such as {@code ec2 RebootInstances} or {@code ec2
 *     Describe*}
 * @param runners on which scripts may run, by name
 * @param approvers groups; a member of any of them must approve
 * @param breakGlass whether {@code policy.break-glass} applies
 */
public record OneOffRule(
    List<String> who,
    List<String> targets,
    List<String> actions,
    List<String> operations,
    SortedMap<String, Scripts> runners,
    List<String> approvers,
    boolean breakGlass) {
  /**
   * The changes whose previews show any field or file that the proposer names, each with the read
   * that a rule must therefore allow too.
   */
  public static final SortedMap<String, String> REVEALING =
      SortedMaps.copyOf(
          new TreeMap<>(
              Map.of(
                  "kubernetes.apply", "kubernetes.get",
                  "kubernetes.patch", "kubernetes.get",
                  "kubernetes.set-field", "kubernetes.get",
                  "git.commit", "git.read")));

  public OneOffRule {
    who = List.copyOf(who);
    targets = List.copyOf(targets);
    actions = List.copyOf(actions);
    operations = List.copyOf(operations);
    runners = SortedMaps.copyOf(runners);
    approvers = List.copyOf(approvers);
  }

  /**
   * What scripts get on one runner.
   *
   * @param identity absent for the runner's only identity that fits the script
   * @param secrets the names of those secrets of the runner that a script may take
   */
  public record Scripts(Optional<String> identity, List<String> secrets) {
    public Scripts {
      secrets = List.copyOf(secrets);
    }
  }

  public boolean letsPropose(Person person) {
    return who.contains(person.name()) || who.stream().anyMatch(person.groups()::contains);
  }

  public boolean letsApprove(Person person) {
    return approvers.stream().anyMatch(person.groups()::contains);
  }

  /** No family includes scripts or {@code aws.call}, since those have keys of their own. */
  public boolean allowsAction(String action) {
    return !hasOwnKey(action) && actions.stream().anyMatch(one -> fits(one, action));
  }

  /** Every rule allows to ask who is calling, which is the evidence of an irreversible call. */
  public boolean allowsOperation(String service, String operation) {
    String name = service + " " + operation;
    return name.equals("sts GetCallerIdentity")
        || operations.stream().anyMatch(one -> fits(one, name));
  }

  static boolean hasOwnKey(String action) {
    return action.equals(CallAws.CONTRACT.name()) || action.startsWith("script.");
  }

  static boolean fits(String pattern, String name) {
    return pattern.endsWith("*")
        ? name.startsWith(pattern.substring(0, pattern.length() - 1))
        : pattern.equals(name);
  }
}
