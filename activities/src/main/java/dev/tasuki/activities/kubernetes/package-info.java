/**
 * The handlers that work on Kubernetes clusters, a package for each thing that they work on; here
 * stand those that ask a cluster as a whole.
 *
 * <p>Enter by a handler. A package knows only those below it: the packages of the handlers know
 * {@code object}, that knows {@code read}, and all know {@code access} and {@code view} ({@code
 * ArchitectureTest} holds it). Nothing here repeats a change on its own; that is the interpreter's
 * to decide. What is installed in clusters, such as Argo CD, does not come in: it has a package
 * beside this one.
 */
@NullMarked
package dev.tasuki.activities.kubernetes;

import org.jspecify.annotations.NullMarked;
