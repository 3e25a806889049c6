package dev.tasuki.activities.kubernetes.object;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.control.Control;
import dev.tasuki.activities.kubernetes.control.ControllerSearch;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells approvers who would revert a change, and where to make it so that it stays. */
final class ControlNotices {
  private static final Logger LOG = LoggerFactory.getLogger(ControlNotices.class);

  /** Each field takes a few reads, and the fields of one object mostly have the same controller. */
  private static final int MOST_FIELDS = 8;

  private final KubernetesClients clients;
  private final Attempt attempt;
  private final ChangedFields changes;
  private final Function<GenericKubernetesResource, List<Text>> advising;

  ControlNotices(
      KubernetesClients clients,
      Attempt attempt,
      ChangedFields changes,
      Function<GenericKubernetesResource, List<Text>> advising) {
    this.clients = clients;
    this.attempt = attempt;
    this.changes = changes;
    this.advising = advising;
  }

  /**
   * Text added to a preview. Line limits truncate neither list.
   *
   * @param warnings what is known to happen to the change later; shown after the first line
   * @param remarks shown after the last line
   */
  private record Notices(List<Text> warnings, List<Text> remarks) {
    static final Notices NONE = new Notices(List.of(), List.of());
  }

  Look addedTo(Look look) {
    Notices notices = notices();
    if (notices.equals(Notices.NONE)) {
      return look;
    }
    List<Text> lines = new ArrayList<>(look.effectTexts());
    lines.addAll(Math.min(1, lines.size()), notices.warnings());
    return Look.of(look.facts(), Effects.endingWith(lines, notices.remarks()), look.fidelity());
  }

  private Notices notices() {
    if (changes.pointers().isEmpty()) {
      return Notices.NONE;
    }
    OneObject object = new OneObject(clients, attempt, changes.place());
    try {
      return Conflicts.readAgain(
          attempt, () -> object.find().map(found -> notices(object, found)).orElse(Notices.NONE));
    } catch (KubernetesClientException | RunbookException e) {
      LOG.warn("the controllers of {} could not be read", changes.place().shown(), e);
      return new Notices(
          List.of(), List.of(Text.of("object.control-unknown", changes.place().shown())));
    }
  }

  private Notices notices(OneObject object, GenericKubernetesResource found) {
    List<Text> remarks = new ArrayList<>(advising.apply(found));
    ControllerSearch search = new ControllerSearch(clients, attempt.call());
    List<Control> controls =
        changes.pointers().stream()
            .limit(MOST_FIELDS)
            .map(field -> search.of(found, field))
            .toList();
    List<Text> warnings =
        new ArrayList<>(
            controls.stream().flatMap(one -> one.noticeOfChain().stream()).distinct().toList());
    if (HelmFields.of(found).isPresent() && !mayHandBack(object, found)) {
      warnings.add(Text.of("helm.cannot-hand-back", changes.place().shown()));
    }
    controls.stream().flatMap(one -> one.doubt().stream()).distinct().forEach(remarks::add);
    return new Notices(warnings, remarks);
  }

  /**
   * Whether Tasuki may return field ownership to Helm. Permission to change a subresource, such as
   * the scale, is not enough.
   */
  private boolean mayHandBack(OneObject object, GenericKubernetesResource found) {
    if (attempt.call().mode() == Mode.DIAGNOSE) {
      return true;
    }
    try {
      var _ = object.rehearseMerge(found, Map.of(), "");
      return true;
    } catch (KubernetesClientException e) {
      // A conflict only says that the object has changed since it was read.
      return e.getCode() != HttpURLConnection.HTTP_FORBIDDEN;
    }
  }
}
