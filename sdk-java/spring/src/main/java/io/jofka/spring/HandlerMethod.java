package io.jofka.spring;

import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.Job;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.Assert;
import org.springframework.util.ReflectionUtils;

/** An annotated method of a bean. It is called through the bean's proxy, so that {@code @Transactional} applies. */
final class HandlerMethod {
    private final Object bean;
    private final Method method;
    private final ResolvableType parameter;

    HandlerMethod(Object bean, Class<?> type, Method declared) {
        Assert.isTrue(!Modifier.isStatic(declared.getModifiers()), "It must not be static.");
        Assert.isTrue(
                declared.getParameterCount() == 1,
                "It must have one parameter: the value, a ConsumerRecord or, for a worker, a Job.");
        Assert.isTrue(
                declared.getReturnType() == void.class,
                "It must return void, because a record counts as handled when the method returns.");
        Assert.isTrue(
                !AnnotatedElementUtils.hasAnnotation(declared, Async.class)
                        && !AnnotatedElementUtils.hasAnnotation(type, Async.class),
                "It must not be @Async, because a record counts as handled when the method returns.");
        Assert.isTrue(
                !AopUtils.isCglibProxy(bean) || !Modifier.isFinal(declared.getModifiers()),
                "It must not be final, because its bean has a proxy.");
        this.bean = bean;
        this.method = AopUtils.selectInvocableMethod(declared, bean.getClass());
        this.parameter = ResolvableType.forMethodParameter(declared, 0, type);
        ReflectionUtils.makeAccessible(method);
    }

    boolean takesJob() {
        return parameter.toClass() == Job.class;
    }

    private boolean takesRecord() {
        return parameter.toClass() == ConsumerRecord.class;
    }

    /** A method that takes only the value accepts any key. */
    ResolvableType keyType() {
        return takesJob() || takesRecord() ? parameter.getGeneric(0) : ResolvableType.forClass(byte[].class);
    }

    ResolvableType valueType() {
        return takesJob() || takesRecord() ? parameter.getGeneric(1) : parameter;
    }

    void handleJob(Job<?, ?> job) throws Exception {
        if (takesJob()) {
            invoke(job);
        } else {
            handleRecord(job.record());
        }
    }

    void handleRecord(ConsumerRecord<?, ?> record) throws Exception {
        invoke(takesRecord() ? record : record.value());
    }

    private void invoke(@Nullable Object argument) throws Exception {
        try {
            method.invoke(bean, argument);
        } catch (InvocationTargetException failure) {
            ReflectionUtils.rethrowException(failure.getTargetException());
        }
    }
}
