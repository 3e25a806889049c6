package dev.tasuki.configuration.installation;

import dev.tasuki.catalogue.kubernetes.fixes.TeamRow;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the command line passes to {@link Program#DIAGNOSE}, as JSON.
 *
 * @param namespace absent to judge the file {@code snapshot}, and read no cluster
 * @param of kind and name; empty for the whole namespace
 * @param masks the user's own regular expressions for what is masked
 * @param all every namespace, in place of one
 * @param prometheus a URL, a Service or {@code none}; absent to look for one in the cluster
 * @param labels that the series of this cluster have
 * @param fixes the rows of tasuki.yml, if there is one
 * @param argoCdContext that of the cluster in which Argo CD runs, if it is another one
 */
public record DiagnoseRequest(
    Optional<String> namespace,
    String of,
    Optional<String> snapshot,
    Optional<String> kubeconfig,
    Optional<String> context,
    boolean json,
    List<String> masks,
    boolean all,
    Optional<String> prometheus,
    SortedMap<String, String> labels,
    List<TeamRow> fixes,
    Optional<String> argoCdContext) {
  public DiagnoseRequest {
    labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
    masks = List.copyOf(masks);
  }
}
