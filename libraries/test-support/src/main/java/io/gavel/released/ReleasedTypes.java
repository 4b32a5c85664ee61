package io.gavel.released;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashSet;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Guards a library's public types, and every type of Gavel that their signatures lead to, except SBE's codecs. */
public final class ReleasedTypes
{
    private static final Pattern OWN_TYPE = Pattern.compile("io\\.gavel\\.[\\w.$]+");
    private static final Set<String> OF_EVERY_OBJECT = Set.of("equals", "hashCode", "toString");

    private final Queue<String> reached = new ArrayDeque<>();
    private final ReleasedList list;
    private final Pattern usualPackage;
    private String guardedPrefix = "";

    /** The {@link ReleasedList} of this name, whose lines leave out the library's package. */
    public ReleasedTypes(final String name, final String packageName)
    {
        list = new ReleasedList(name);
        usualPackage = Pattern.compile("(java\\.lang|" + Pattern.quote(packageName) + ")\\.(?=[A-Z])");
    }

    /** Follows signatures only into this package and those below it, as other lists guard the rest. */
    public ReleasedTypes within(final String packageName)
    {
        guardedPrefix = packageName + ".";
        return this;
    }

    /** Compares these types with the list, as far as they are public. */
    public void check(final Collection<Class<?>> types) throws ReflectiveOperationException, IOException
    {
        types.forEach(type -> reached.add(type.getName()));
        final Set<Class<?>> seen = new HashSet<>();
        while (!reached.isEmpty())
        {
            final Class<?> type = Class.forName(reached.remove());
            if (isPublic(type) && !isCodec(type) && type.getName().startsWith(guardedPrefix) && seen.add(type))
            {
                addType(type);
                addMembers(type);
                addProtectedMembers(type);
            }
        }
        list.check();
    }

    private void addType(final Class<?> type)
    {
        list.add(name(type), type.isInterface() ? "interface" : "class");
        if (isExtensible(type))
        {
            list.add(name(type) + " can be extended");
        }
        supertypes(type).filter(supertype -> supertype != Object.class && isPublic(supertype))
            .forEach(supertype -> list.add(name(type) + " is a " + name(supertype)));
    }

    private void addMembers(final Class<?> type) throws IllegalAccessException
    {
        final String owner = name(type);
        for (final Constructor<?> constructor : type.getConstructors())
        {
            final String prefix = Modifier.isAbstract(type.getModifiers()) ? " super" : " new";
            list.add(owner + prefix + parameters(constructor));
        }
        for (final Method method : type.getMethods())
        {
            if (method.isBridge() || OF_EVERY_OBJECT.contains(method.getName()))
            {
                continue;
            }
            final String signature = method.getName() + parameters(method);
            if (isOwn(method.getDeclaringClass()))
            {
                list.add(owner + "." + signature, result(method, method.getGenericReturnType()));
            }
            if (Modifier.isAbstract(method.getModifiers()) && isExtensible(type))
            {
                list.addRequirement(owner, signature);
            }
        }
        for (final Field field : type.getFields())
        {
            // The compiler copies a constant into its users, so its value counts too.
            final boolean isConstant = Modifier.isStatic(field.getModifiers()) &&
                (field.getType().isPrimitive() || field.getType() == String.class);
            final String detail = result(field, field.getGenericType()) + (isConstant ? " " + field.get(null) : "");
            list.add(owner + "." + field.getName(), field.isEnumConstant() ? "enum constant" : detail);
        }
    }

    private void addProtectedMembers(final Class<?> type)
    {
        final Predicate<Member> isOffered = member ->
            isExtensible(type) && Modifier.isProtected(member.getModifiers()) && !member.isSynthetic();
        Stream.of(type.getDeclaredConstructors()).filter(isOffered)
            .forEach(constructor -> list.add(name(type) + " super" + parameters(constructor)));
        for (final Method method : Stream.of(type.getDeclaredMethods()).filter(isOffered).toList())
        {
            final String signature = method.getName() + parameters(method);
            list.add(name(type) + " protected " + signature, result(method, method.getGenericReturnType()));
            if (Modifier.isAbstract(method.getModifiers()))
            {
                list.addRequirement(name(type), signature);
            }
        }
    }

    private String parameters(final Executable executable)
    {
        final String thrown = names(executable.getGenericExceptionTypes());
        return "(" + names(executable.getGenericParameterTypes()) + (executable.isVarArgs() ? "...)" : ")") +
            (thrown.isEmpty() ? "" : " throws " + thrown);
    }

    private String result(final Member member, final Type type)
    {
        return (Modifier.isStatic(member.getModifiers()) ? "static " : "") + name(type);
    }

    private String names(final Type[] types)
    {
        return Stream.of(types).map(this::name).collect(Collectors.joining(", "));
    }

    /** Also queues the types of Gavel that the name mentions. */
    private String name(final Type type)
    {
        OWN_TYPE.matcher(type.getTypeName()).results().forEach(match -> reached.add(match.group()));
        return usualPackage.matcher(type.getTypeName()).replaceAll("");
    }

    /** Stops at the JDK's types, because their supertypes differ between JDKs. */
    private static Stream<Class<?>> supertypes(final Class<?> type)
    {
        return !isOwn(type) ? Stream.empty() :
            Stream.<Class<?>>concat(Stream.of(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .filter(Objects::nonNull).flatMap(direct -> Stream.concat(Stream.of(direct), supertypes(direct)));
    }

    // Their constants have the schema's version and the message's length, which each new behaviour may raise.
    private static boolean isCodec(final Class<?> type)
    {
        return supertypes(type).anyMatch(supertype -> supertype.getName().startsWith("org.agrona.sbe."));
    }

    private static boolean isOwn(final Class<?> type)
    {
        return OWN_TYPE.matcher(type.getName()).matches();
    }

    private static boolean isExtensible(final Class<?> type)
    {
        return !Modifier.isFinal(type.getModifiers()) && !type.isSealed();
    }

    private static boolean isPublic(final Class<?> type)
    {
        return type == null || Modifier.isPublic(type.getModifiers()) && isPublic(type.getEnclosingClass());
    }
}
