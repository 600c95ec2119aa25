-- Figures on the admin page are counted in a sample of a large table, so that the page opens quickly at any size.
CREATE FUNCTION directory.sample_percent(sampled regclass) RETURNS real LANGUAGE sql STABLE AS $$
    SELECT LEAST(100, 100.0 * 8 * 1024 * 1024 / GREATEST(1, pg_relation_size(sampled)))::real
$$;

COMMENT ON FUNCTION directory.sample_percent(regclass) IS
    'Returns the argument of TABLESAMPLE SYSTEM that reads about 8 MiB of a table; 100 if it is no larger';

CREATE FUNCTION directory.scale_sample(sampled regclass, counted bigint) RETURNS bigint LANGUAGE sql STABLE AS $$
    SELECT round(counted * 100.0 / directory.sample_percent(sampled)::numeric)::bigint
$$;

COMMENT ON FUNCTION directory.scale_sample(regclass, bigint) IS
    'Estimates a count for the whole table from the count in a sample of the size sample_percent';
