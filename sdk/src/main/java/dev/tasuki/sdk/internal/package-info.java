/**
 * Code that the API, the processor, the test kit and the worker share. It is not part of the API.
 */
@NullMarked
package dev.tasuki.sdk.internal;

import org.jspecify.annotations.NullMarked;
