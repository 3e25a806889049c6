package dev.tasuki.runbook.iam;

import dev.tasuki.catalogue.aws.operation.AwsOperation.IamAction;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.configuration.targets.AccountRole.Narrowing;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Narrows a session to one request. It never gives more than the role has. */
public final class SessionPolicies {
  /**
   * The maximum policy length for STS. STS may also reject a shorter policy because of its packed
   * size, which is undocumented.
   */
  private static final int LONGEST = 2_048;

  private final String prefix;
  private final List<IamAction> own;

  public SessionPolicies(String service, String operation) {
    prefix = AwsServices.of(service).metadata().iamPrefix();
    own = AwsServices.of(service).operation(operation).iam();
  }

  /** The same for most reads of a service, so that they share a session. */
  public List<String> ofRead(Narrowing narrowing) {
    return narrowing == Narrowing.NONE ? List.of() : fitting(List.of(wide(List.of())));
  }

  /** To be tried in this order; empty for no policy. */
  public List<String> ofChange(
      Narrowing narrowing, Account account, String region, Map<String, Object> params) {
    List<RequestText> texts = RequestText.in(params);
    ResourceArns arns = new ResourceArns(account.partition(), region, account.id());
    List<IamStatement> denied = IamStatement.denyProtected(actions(), account.limits());
    List<IamStatement> named =
        own.stream()
            .map(action -> IamStatement.allow(List.of(name(action)), arns.of(action, texts)))
            .toList();
    List<String> besides =
        besides(texts).stream().filter(action -> !actions().contains(action)).toList();
    List<IamStatement> narrow = both(named, anywhere(besides));
    List<IamStatement> wide = wide(texts);
    return switch (narrowing) {
      case RESOURCES -> fitting(List.of(both(narrow, denied), both(wide, denied), wide));
      case ACTIONS -> fitting(List.of(both(wide, denied), wide));
      case NONE -> List.of();
    };
  }

  /**
   * For an action with a client of its own: the IAM actions that it declares, or their services if
   * that is too long. Without a declaration, only the role and the protected tags limit it.
   */
  public static List<String> ofDeclared(
      Narrowing narrowing, Account account, List<String> iam, boolean changes) {
    if (narrowing == Narrowing.NONE) {
      return List.of();
    }
    List<String> declared = iam.isEmpty() ? List.of("*") : iam;
    List<String> services =
        declared.stream().map(action -> action.replaceFirst(":.*", ":*")).distinct().toList();
    List<String> policies =
        Stream.of(declared, services)
            .distinct()
            .map(actions -> allowing(actions, account, changes))
            .toList();
    return policies.getFirst().length() <= LONGEST ? policies : List.of(policies.getLast());
  }

  private static String allowing(List<String> actions, Account account, boolean changes) {
    List<String> writes =
        actions.stream()
            .filter(action -> changes && !action.matches(".*:(Describe|Get|List).*"))
            .toList();
    return IamStatement.text(
        both(
            List.of(
                IamStatement.allow(actions, ResourceArns.ANY),
                new IamStatement(
                    true, ResourceArns.ANY, ResourceArns.ANY, IamStatement.BY_SERVICE)),
            writes.isEmpty() ? List.of() : IamStatement.denyProtected(writes, account.limits())));
  }

  private List<String> actions() {
    return own.stream().map(this::name).toList();
  }

  /** Where AWS's reference lacks the operation, its action is not known for sure. */
  private String name(IamAction action) {
    return action.access().isPresent() ? action.action() : prefix + ":*";
  }

  private List<IamStatement> wide(List<RequestText> texts) {
    return anywhere(both(actions(), besides(texts)));
  }

  /** The additional IAM actions that AWS checks for this request. */
  private List<String> besides(List<RequestText> texts) {
    List<String> actions = new ArrayList<>();
    own.forEach(action -> actions.addAll(action.dependent()));
    // As patterns, since there may be more reads than a session policy has room for.
    own.stream()
        .flatMap(action -> FurtherRights.of(action.action(), texts).stream())
        .map(action -> action.replaceFirst(":(Describe|Get|List).*", ":$1*"))
        .forEach(actions::add);
    if (texts.stream().anyMatch(RequestText::isTag)
        && actions().stream().noneMatch(action -> action.contains("Tag"))) {
      actions.add(prefix + ":*Tag*");
    }
    if (texts.stream().anyMatch(RequestText::passesRole)) {
      actions.add("iam:PassRole");
    }
    if (actions().contains("s3:PutObject")) {
      actions.add("s3:PutObject?*");
    }
    return actions;
  }

  private List<IamStatement> anywhere(List<String> actions) {
    List<String> reads = List.of(prefix + ":Describe*", prefix + ":Get*", prefix + ":List*");
    List<String> more =
        actions.stream()
            .filter(action -> !action.matches(prefix + ":(Describe|Get|List).*"))
            .toList();
    return List.of(
        IamStatement.allow(both(reads, more), ResourceArns.ANY),
        new IamStatement(true, ResourceArns.ANY, ResourceArns.ANY, IamStatement.BY_SERVICE));
  }

  /** The last resort names services only, which always fits. */
  private List<String> fitting(List<List<IamStatement>> policies) {
    List<String> fit =
        policies.stream()
            .map(IamStatement::text)
            .filter(text -> text.length() <= LONGEST)
            .distinct()
            .toList();
    if (!fit.isEmpty()) {
      return fit;
    }
    List<String> services =
        besides(List.of()).stream().map(action -> action.replaceFirst(":.*", ":*")).toList();
    return List.of(IamStatement.text(anywhere(both(actions(), services))));
  }

  private static <T> List<T> both(List<T> some, List<T> others) {
    return Stream.concat(some.stream(), others.stream()).toList();
  }
}
