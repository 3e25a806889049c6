/**
 * The API for your own Tasuki actions. It needs Java 17 and no other library.
 *
 * <p>An action is a class with the annotation {@link dev.tasuki.sdk.Action}. Start with {@link
 * dev.tasuki.sdk.Read} if it only reads, or with {@link dev.tasuki.sdk.Change} if it changes
 * something. Its {@link dev.tasuki.sdk.Context} supplies settings, secrets and clients. Test it
 * with the package {@code dev.tasuki.sdk.testing}.
 *
 * <p>No argument or result is null unless it is marked {@code @Nullable}.
 */
@NullMarked
package dev.tasuki.sdk;

import org.jspecify.annotations.NullMarked;
