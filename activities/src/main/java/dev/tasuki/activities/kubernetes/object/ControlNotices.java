package dev.tasuki.activities.kubernetes.object;

import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.control.ControllerSearch;
import dev.tasuki.activity.Attempt;
import dev.tasuki.attempt.Look;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.record.Mode;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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

  ControlNotices(KubernetesClients clients, Attempt attempt, ChangedFields changes) {
    this.clients = clients;
    this.attempt = attempt;
    this.changes = changes;
  }

  /** The preview with the notices after its first line, where no limit cuts them off. */
  Look addedTo(Look look) {
    List<Text> notices = notices();
    if (notices.isEmpty()) {
      return look;
    }
    List<Text> lines = new ArrayList<>(look.effectTexts());
    lines.addAll(Math.min(1, lines.size()), notices);
    return Look.of(look.facts(), Effects.of(lines, List.of()), look.fidelity());
  }

  private List<Text> notices() {
    if (changes.pointers().isEmpty()) {
      return List.of();
    }
    OneObject object = new OneObject(clients, attempt, changes.place());
    try {
      return object.find().map(found -> notices(object, found)).orElse(List.of());
    } catch (KubernetesClientException | RunbookException e) {
      LOG.warn("the controllers of {} could not be read", changes.place().shown(), e);
      return List.of(Text.of("object.control-unknown", changes.place().shown()));
    }
  }

  private List<Text> notices(OneObject object, GenericKubernetesResource found) {
    ControllerSearch controllers = new ControllerSearch(clients.reading(attempt.call()));
    List<Text> notices =
        new ArrayList<>(
            changes.pointers().stream()
                .limit(MOST_FIELDS)
                .flatMap(field -> controllers.of(found, field).notice().stream())
                .distinct()
                .toList());
    if (HelmFields.of(found).isPresent() && !mayHandBack(object, found)) {
      notices.add(Text.of("helm.cannot-hand-back", changes.place().shown()));
    }
    return notices;
  }

  /** The right to change a subresource, such as the scale, is not enough for that. */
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
