package dev.tasuki.activities.kubernetes.read;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.google.common.util.concurrent.UncheckedExecutionException;
import dev.tasuki.activities.dispatch.EngineActivity;
import dev.tasuki.activities.kubernetes.access.Identity;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.protocol.activity.ChoicesRequest;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.slack.blockkit.InputElement;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;

/** Lists the names of nodes or namespaces for a form, where a starter has just asked for it. */
public final class ListChoices
    implements EngineActivity<ChoicesRequest.Call, ChoicesRequest.Listed> {
  private static final Duration VALID = Duration.ofMinutes(5);
  private static final long PAGE = 100;
  private static final int MOST_NAMES = 10_000;

  private record Source(String cluster, boolean nodes) {}

  private final Verifier verifier;
  private final InstantSource clock;

  /** Slack asks again with each letter that is typed. */
  private final LoadingCache<Source, SortedSet<String>> lists;

  public ListChoices(KubernetesClients clusters, Verifier verifier, InstantSource clock) {
    this.verifier = verifier;
    this.clock = clock;
    this.lists =
        CacheBuilder.newBuilder()
            .expireAfterWrite(Duration.ofSeconds(30))
            .build(
                CacheLoader.from((Source source) ->
                    names(clusters.of(source.cluster(), Identity.READ), source.nodes())));
  }

  @Override
  public String name() {
    return ChoicesRequest.ACTIVITY;
  }

  @Override
  public Class<ChoicesRequest.Call> input() {
    return ChoicesRequest.Call.class;
  }

  @Override
  public ChoicesRequest.Listed run(ChoicesRequest.Call call) {
    ChoicesRequest request = verifier.verify(call.request());
    if (Duration.between(request.at(), clock.instant()).abs().compareTo(VALID) > 0) {
      throw new RunbookException(RunbookError.SIGNATURE_REFUSED, Text.of("slack.choices-old"));
    }
    try {
      return new ChoicesRequest.Listed(
          lists
              .getUnchecked(
                  new Source(request.cluster().name(), request.kind().equals(ChoicesRequest.NODES)))
              .stream()
              .filter(name -> name.contains(request.typed()))
              .limit(InputElement.MOST_OPTIONS)
              .toList());
    } catch (UncheckedExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  private static SortedSet<String> names(KubernetesClient client, boolean nodes) {
    SortedSet<String> names = new TreeSet<>();
    ListOptions options = new ListOptionsBuilder().withLimit(PAGE).build();
    do {
      KubernetesResourceList<? extends HasMetadata> page =
          nodes ? client.nodes().list(options) : client.namespaces().list(options);
      page.getItems().forEach(item -> names.add(item.getMetadata().getName()));
      options.setContinue(
          page.getMetadata() == null
              ? ""
              : Objects.requireNonNullElse(page.getMetadata().getContinue(), ""));
    } while (!options.getContinue().isEmpty() && names.size() < MOST_NAMES);
    return names;
  }
}
