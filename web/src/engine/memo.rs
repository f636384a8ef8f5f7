//! A computed value that is kept as long as what it was computed from stays the same.

use std::rc::Rc;

pub(crate) struct Memo<S, T> {
    source: Option<S>,
    value: Rc<T>,
}

impl<S, T: Default> Default for Memo<S, T> {
    fn default() -> Memo<S, T> {
        Memo { source: None, value: Rc::default() }
    }
}

impl<S: PartialEq, T> Memo<S, T> {
    pub(crate) fn is_from(&self, source: &S) -> bool {
        self.source.as_ref() == Some(source)
    }

    pub(crate) fn set(&mut self, source: S, value: T) {
        (self.source, self.value) = (Some(source), Rc::new(value));
    }

    pub(crate) fn value(&self) -> &Rc<T> {
        &self.value
    }

    /// Replaces only the value.
    pub(crate) fn update(&mut self, value: T) {
        self.value = Rc::new(value);
    }

    /// Returns the value for a source, and computes it unless it is the last one. An equal value stays the same object, so that nothing is
    /// drawn again.
    pub(crate) fn get(&mut self, source: S, compute: impl FnOnce(&S) -> T) -> Rc<T>
    where
        T: PartialEq,
    {
        if !self.is_from(&source) {
            let value = compute(&source);
            if value != *self.value {
                self.update(value);
            }
            self.source = Some(source);
        }
        self.value.clone()
    }
}
