package io.gavel.process;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

/** The functions of Linux's C library that {@link Linux} calls. They are linked when the first is used. */
@SuppressWarnings("restricted")
final class Libc
{
    // A function that is linked with it takes the memory for errno before its own arguments.
    private static final Linker.Option WITH_ERRNO = Linker.Option.captureCallState("errno");
    private static final MemoryLayout CALL_STATE = Linker.Option.captureStateLayout();

    static final MethodHandle SCHED_SETSCHEDULER = link("sched_setscheduler", ofInt(JAVA_INT, JAVA_INT, ADDRESS));
    static final MethodHandle GETPRIORITY = link("getpriority", ofInt(JAVA_INT, JAVA_INT));
    static final MethodHandle SETPRIORITY = link("setpriority", ofInt(JAVA_INT, JAVA_INT, JAVA_INT));
    static final MethodHandle CLOCK_GETTIME = link("clock_gettime", ofInt(JAVA_INT, ADDRESS));
    static final MethodHandle OPEN =
        link("open", ofInt(ADDRESS, JAVA_INT), WITH_ERRNO, Linker.Option.firstVariadicArg(2));
    static final MethodHandle SYNC_FILE_RANGE =
        link("sync_file_range", ofInt(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT), WITH_ERRNO);
    static final MethodHandle FALLOCATE =
        link("fallocate", ofInt(JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG), WITH_ERRNO);
    static final MethodHandle CLOSE = link("close", ofInt(JAVA_INT));

    private static final MethodHandle STRERROR = link("strerror", FunctionDescriptor.of(ADDRESS, JAVA_INT));

    /** Calls a function. Its arguments may take memory from the arena, which is freed afterwards. */
    interface Call<T>
    {
        T invoke(Arena arena) throws Throwable;
    }

    /** Calls a function that is linked with errno, and gives -1 if it fails. */
    interface FallibleCall
    {
        int invoke(Arena arena, MemorySegment errno) throws Throwable;
    }

    private Libc()
    {
    }

    /** A C function throws nothing, so an exception means that the call does not fit the function's types. */
    static <T> T call(final Call<T> call)
    {
        try (Arena arena = Arena.ofConfined())
        {
            return call.invoke(arena);
        }
        catch (final Error e)
        {
            throw e;
        }
        catch (final Throwable e)
        {
            throw new IllegalStateException("a call of the C library failed", e);
        }
    }

    /** @throws IOException with the given words and the system's reason, such as "No such file or directory". */
    static int callOrThrow(final String failure, final FallibleCall call) throws IOException
    {
        try (Arena own = Arena.ofConfined())
        {
            final MemorySegment errno = own.allocate(CALL_STATE);
            final int result = call(arena -> call.invoke(arena, errno));
            if (-1 == result)
            {
                throw new IOException(failure + ": " + describe(errno));
            }
            return result;
        }
    }

    private static String describe(final MemorySegment errno)
    {
        final int number = errno.get(JAVA_INT, CALL_STATE.byteOffset(MemoryLayout.PathElement.groupElement("errno")));
        return call(_ -> ((MemorySegment)STRERROR.invokeExact(number)).reinterpret(Long.MAX_VALUE).getString(0));
    }

    private static FunctionDescriptor ofInt(final MemoryLayout... arguments)
    {
        return FunctionDescriptor.of(JAVA_INT, arguments);
    }

    private static MethodHandle link(final String name, final FunctionDescriptor types, final Linker.Option... options)
    {
        final Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), types, options);
    }
}
