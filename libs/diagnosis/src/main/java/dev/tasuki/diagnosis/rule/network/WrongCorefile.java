package dev.tasuki.diagnosis.rule.network;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.Writes;
import dev.tasuki.diagnosis.log.ErrorKind;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.ClusterNames;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.ProposedFix;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** CoreDNS is configured to answer wrongly for a name. */
public final class WrongCorefile implements DnsRule {
  private static final String FIELD = "/data/Corefile";

  private static final Pattern ADDRESS = Pattern.compile("\\b[0-9]{1,3}(?:\\.[0-9]{1,3}){3}\\b");

  /** A directive that overrides answers, with its block. Templates have braces of their own. */
  private static final Pattern OVERRIDE =
      Pattern.compile(
          "(?m)^[ \\t]*(template|rewrite|hosts)\\b[^\\n{]*(\\{[^\\n]*}[ \\t]*$|\\{(?s:.{0,1000}?)^[ \\t]*})?[ \\t]*\\n?");

  @Override
  public Optional<Suspect> check(Situation situation, Workload caller, Call call) {
    return situation
        .cluster()
        .find("ConfigMap", ClusterNames.NAMESPACE, ClusterNames.COREDNS)
        .filter(map -> !map.text(FIELD).isEmpty())
        .filter(_ -> !ClusterNames.resolvesOnItsNode(situation.cluster(), caller))
        .flatMap(map -> check(situation, call, map));
  }

  private static Optional<Suspect> check(Situation situation, Call call, ApiObject map) {
    String corefile = map.text(FIELD);
    Text edited = Phrases.edited(situation, map, "data");
    Optional<String> override =
        OVERRIDE
            .matcher(corefile)
            .results()
            .map(MatchResult::group)
            .filter(block -> covers(block.replace("\\", "").replace("[.]", "."), call))
            .filter(block -> answersWrongly(block, call) || isNew(block, map, edited))
            .findFirst();
    boolean noPlugin =
        call.service().isPresent()
            && !corefile.matches("(?s).*\\bkubernetes\\s+(\\S+\\s+)?cluster\\.local.*");
    boolean unresolved =
        call.failsWith(ErrorKind.NAME)
            && (call.service().isPresent() || !call.address().maybeInCluster());
    if (override.isEmpty() && (edited.isEmpty() || !(noPlugin || unresolved))) {
      return Optional.empty();
    }
    Text flaw =
        override
            .map(block -> Phrases.quoted(block.replaceAll("\\s+", " ")))
            .map(block -> Text.of("diagnosis.corefile-has", block))
            .orElse(noPlugin ? Text.of("diagnosis.corefile-lacks") : Text.EMPTY);
    Text summary = Text.of("diagnosis.corefile", call.address().host(), map);
    Suspect suspect =
        new Suspect(CauseKind.DNS_CONFIG, map, summary)
            .because(flaw)
            .because(edited)
            .advise(Text.of("diagnosis.corefile-advice"));
    // Other names may rely on the other entries of a hosts block.
    boolean removable =
        override.isPresent()
            && answersWrongly(override.get(), call)
            && ADDRESS.matcher(override.get()).results().count() <= 1;
    if (removable || Writes.earlier(map, FIELD).isPresent()) {
      ProposedFix fix =
          ProposedFix.restore(
              map, FIELD, TextNode.valueOf(corefile.replace(override.orElse(""), "")));
      situation
          .cluster()
          .find("Deployment", ClusterNames.NAMESPACE, ClusterNames.COREDNS)
          .ifPresent(coredns -> fix.thenRestart(new Workload(coredns, List.of())));
      suspect.fix(fix);
    }
    return Optional.of(suspect);
  }

  private static boolean answersWrongly(String block, Call call) {
    return breaksLookup(block, call) || misdirects(block, call);
  }

  /** An entry of hosts gives an answer, so it cannot be why a name is not found. */
  private static boolean breaksLookup(String block, Call call) {
    return call.failsWith(ErrorKind.NAME) && !block.strip().startsWith("hosts");
  }

  /** It answers for a Service with an address that the Service does not have. */
  private static boolean misdirects(String block, Call call) {
    List<String> addresses = ADDRESS.matcher(block).results().map(MatchResult::group).toList();
    String own = call.service().map(service -> service.text("/spec/clusterIP")).orElse("");
    return !addresses.isEmpty() && ADDRESS.matcher(own).matches() && !addresses.contains(own);
  }

  /** The Corefile was edited lately, and is not known to have had this block before. */
  private static boolean isNew(String block, ApiObject map, Text edited) {
    return !edited.isEmpty()
        && !map.text("/" + ApiObject.LAST_APPLIED + FIELD).contains(block.strip());
  }

  /** It names this Service, or answers with an error for a zone that the name is in. */
  private static boolean covers(String block, Call call) {
    String name =
        call.service()
            .map(one -> one.name() + "." + one.namespace() + ".svc.cluster.local")
            .orElse(call.address().host());
    List<String> zones =
        Stream.of(block.split("[^-a-z0-9.]+", -1))
            .map(word -> word.replaceAll("^\\.+|\\.+$", ""))
            .filter(word -> word.contains("."))
            .toList();
    boolean named = zones.stream().anyMatch(zone -> (name + ".").startsWith(zone + "."));
    boolean ofOther =
        zones.stream()
            .anyMatch(zone -> zone.contains(".svc") && !("." + name).endsWith("." + zone));
    return !block.matches("(?s)\\s*template\\s+\\S+\\s+AAAA.*")
        && (named
            || (!ofOther
                && block.matches("(?s).*(NXDOMAIN|SERVFAIL|REFUSED).*")
                && zones.stream().anyMatch(zone -> name.endsWith("." + zone))));
  }
}
