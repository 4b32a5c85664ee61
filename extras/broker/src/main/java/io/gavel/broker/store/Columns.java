package io.gavel.broker.store;

import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Maps a record to columns, in the order of its components. A record inside it gives its own columns. */
final class Columns
{
    private static final ClassValue<Shape> SHAPES = new ClassValue<>()
    {
        @Override
        protected Shape computeValue(final Class<?> type)
        {
            final RecordComponent[] components = type.getRecordComponents();
            final Class<?>[] types = Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
            final Constructor<?> constructor = Stream.of(type.getDeclaredConstructors())
                .filter(each -> Arrays.equals(each.getParameterTypes(), types)).findFirst().orElseThrow();
            constructor.setAccessible(true);
            Stream.of(components).forEach(component -> component.getAccessor().setAccessible(true));
            return new Shape(constructor, components);
        }
    };

    private record Shape(Constructor<?> constructor, RecordComponent[] components)
    {
    }

    private final ResultSet row;
    private int column;

    private Columns(final ResultSet row)
    {
        this.row = row;
    }

    /** Reads the current row as a record, or its first column as a plain value. */
    static <T> T read(final ResultSet row, final Class<T> type) throws SQLException
    {
        try
        {
            return type.cast(new Columns(row).next(type));
        }
        catch (final ReflectiveOperationException e)
        {
            throw new IllegalStateException("a row is no " + type.getSimpleName(), e);
        }
    }

    /** The values as they are stored: longs, strings and nulls. */
    static List<Object> of(final Object... values)
    {
        final List<Object> columns = new ArrayList<>();
        try
        {
            for (final Object value : values)
            {
                add(value, columns);
            }
        }
        catch (final ReflectiveOperationException e)
        {
            throw new IllegalStateException(e);
        }
        return columns;
    }

    private static void add(final Object value, final List<Object> columns) throws ReflectiveOperationException
    {
        if (value instanceof Record)
        {
            for (final RecordComponent component : SHAPES.get(value.getClass()).components)
            {
                add(component.getAccessor().invoke(value), columns);
            }
        }
        else
        {
            columns.add(stored(value));
        }
    }

    private static Object stored(final Object value)
    {
        if (value instanceof BigDecimal decimal)
        {
            return decimal.toPlainString();
        }
        if (value instanceof Instant time)
        {
            return TimeUnit.SECONDS.toMicros(time.getEpochSecond()) + time.getNano() / 1000;
        }
        if (value instanceof Enum<?> constant)
        {
            return constant.name();
        }
        if (value instanceof Boolean flag)
        {
            return flag ? 1L : 0L;
        }
        return value instanceof Integer number ? (Object)number.longValue() : value;
    }

    private Object next(final Class<?> type) throws SQLException, ReflectiveOperationException
    {
        if (type.isRecord())
        {
            final Shape shape = SHAPES.get(type);
            final Object[] values = new Object[shape.components.length];
            for (int i = 0; i < values.length; i++)
            {
                values[i] = next(shape.components[i].getType());
            }
            return shape.constructor.newInstance(values);
        }
        if (type == String.class || type == BigDecimal.class || type.isEnum())
        {
            final String text = row.getString(++column);
            if (text == null || type == String.class)
            {
                return text;
            }
            return type.isEnum() ? type.getField(text).get(null) : new BigDecimal(text);
        }
        final long number = row.getLong(++column);
        if (type == Instant.class)
        {
            return row.wasNull() ? null : Instant.EPOCH.plus(number, ChronoUnit.MICROS);
        }
        if (type == boolean.class)
        {
            return number != 0;
        }
        return type == int.class || type == Integer.class ? (Object)Math.toIntExact(number) : (Object)number;
    }
}
